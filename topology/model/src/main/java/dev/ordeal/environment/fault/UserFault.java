package dev.ordeal.environment.fault;

import dev.ordeal.names.NodeName;

/**
 * A command of a step {@code sql} or {@code exec} that counts as a fault. The engine applies it.
 */
public record UserFault(FaultType type, NodeName node) implements Fault.OnNode {}
