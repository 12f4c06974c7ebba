/** What the simulation needs from a kind of configuration store. */
@NullMarked
package dev.ordeal.simulation.store;

import org.jspecify.annotations.NullMarked;
