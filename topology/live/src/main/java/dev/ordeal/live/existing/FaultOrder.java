package dev.ordeal.live.existing;

import dev.ordeal.environment.plan.DrillFault;
import java.util.List;

/**
 * One fault of a drill on one member.
 *
 * @param id unique
 * @param peers the servers that {@code member} is cut off from, as {@code host:port}
 */
public record FaultOrder(String id, DrillFault kind, String member, List<String> peers) {
  public FaultOrder(DrillFault kind, String member, List<String> peers) {
    this(JournaledDrill.newId(), kind, member, peers);
  }
}
