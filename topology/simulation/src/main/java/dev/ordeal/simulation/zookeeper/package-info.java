/** The simulated ZooKeeper. */
@NullMarked
package dev.ordeal.simulation.zookeeper;

import org.jspecify.annotations.NullMarked;
