package dev.ordeal.live.probes;

import dev.ordeal.names.NodeName;
import java.util.function.Function;

/**
 * The keys of Patroni's contract in the store.
 *
 * @param prefix of all of them, with a slash at its end
 * @param agentName the name by which the agent of a node calls itself
 */
public record AgentKeys(String prefix, Function<NodeName, String> agentName) {
  /** Its value is the name of the leader's agent. */
  public String leader() {
    return prefix + "leader";
  }

  /** The member key of {@code node}, which is bound to its lease. */
  public String member(NodeName node) {
    return prefix + "members/" + agentName.apply(node);
  }
}
