/** Planted mistakes of agents, proxies and clients, which test Ordeal's checks. */
@NullMarked
package dev.ordeal.simulation.mistakes;

import org.jspecify.annotations.NullMarked;
