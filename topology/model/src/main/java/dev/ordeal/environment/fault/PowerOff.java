package dev.ordeal.environment.fault;

import dev.ordeal.names.NodeName;

/**
 * A node or store member loses power: it goes silent at once, without FIN or RST, and loses what
 * was only in memory. In containers its links drop every packet, then it gets SIGKILL; in
 * simulation its tasks are killed, its disk stays, and its peers get no notice. Exercises lease
 * expiry and all timeouts on silent peers. Healed by starting the node again with its disk.
 */
public record PowerOff(NodeName node) implements Fault.OnNode {
  @Override
  public FaultType type() {
    return FaultType.POWER_OFF;
  }
}
