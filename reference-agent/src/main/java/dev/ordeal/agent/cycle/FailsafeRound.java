package dev.ordeal.agent.cycle;

import static dev.ordeal.agent.policy.model.Comparables.clamp;

import dev.ordeal.agent.policy.PeersToAsk;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.replication.SlotNames;
import dev.ordeal.names.Lsn;
import dev.ordeal.world.Moment;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Asks all members to keep following a leader that cannot reach the store. */
record FailsafeRound(AgentParts parts, AgentState agentState, LeaseKeeper keeper) {
  private static final Duration LEAST_LIMIT = Duration.ofMillis(200);
  private static final Duration MOST_LIMIT = Duration.ofSeconds(2);

  /** Duration of a fast stop on a busy machine. */
  private static final Duration STOP_TAKES = Duration.ofMillis(300);

  /** Whether the policy wants the members to be asked, and all of them agree. */
  boolean ask(Observation seen) {
    agentState.failsafeEnded();
    return PeersToAsk.forFailsafe(seen).filter(others -> agree(seen, others)).isPresent();
  }

  private boolean agree(Observation seen, Map<String, String> others) {
    Map<String, Object> body = new LinkedHashMap<>();
    body.put("name", seen.me());
    body.putAll(parts.addresses());
    body.put("agent", MemberIdentity.AGENT);
    Map<String, Object> slots = new LinkedHashMap<>();
    SlotPositions.of(seen, agentState.slots()).forEach((name, lsn) -> slots.put(name, lsn.bytes()));
    body.put("slots", slots);
    Moment sent = parts.world().monotonic();
    Duration limit = limit(keeper.view().fenceBy().since(sent));
    SortedMap<String, Lsn> theirs = new TreeMap<>();
    boolean agreed =
        others.isEmpty()
            || parts
                .peers()
                .sendFailsafe(
                    others, body, limit, (name, lsn) -> theirs.put(SlotNames.of(name), lsn));
    if (agreed) {
      agentState.failsafeAgreed(sent, theirs);
    }
    return agreed;
  }

  /**
   * How long the leader may wait: it needs the answers, and time for a fast stop if the members do
   * not agree, before the guardian kills the server.
   *
   * @param untilFence time until the guardian kills the server
   */
  static Duration limit(Duration untilFence) {
    return clamp(untilFence.minus(STOP_TAKES), LEAST_LIMIT, MOST_LIMIT);
  }
}
