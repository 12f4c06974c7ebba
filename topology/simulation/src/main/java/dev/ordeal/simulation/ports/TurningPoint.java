package dev.ordeal.simulation.ports;

import dev.ordeal.names.NodeName;

/**
 * The beginning or the end of an agent's change to the cluster: the instants at which a fault is
 * most likely to expose a bug.
 *
 * @param atNanos virtual time since the start of the simulation
 * @param node the agent's node
 * @param what the call and its beginning or end, such as {@code promote begins}
 */
public record TurningPoint(long atNanos, NodeName node, String what) {}
