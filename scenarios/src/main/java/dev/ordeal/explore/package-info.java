/**
 * Runs random fault schedules in simulation, and shrinks one that breaks a promise to its essential
 * steps. Uses the engine and the layers below it; only the command line uses this package.
 */
@NullMarked
package dev.ordeal.explore;

import org.jspecify.annotations.NullMarked;
