/**
 * The replicated log on which all simulated stores are built, and the life cycle of its members.
 */
@NullMarked
package dev.ordeal.simulation.raft;

import org.jspecify.annotations.NullMarked;
