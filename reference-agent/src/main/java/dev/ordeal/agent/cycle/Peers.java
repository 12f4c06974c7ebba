package dev.ordeal.agent.cycle;

import dev.ordeal.agent.policy.model.PeerAnswer;
import dev.ordeal.names.Lsn;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.BiConsumer;

/** REST clients of the cluster's other agents. */
public interface Peers {
  /**
   * Asks all of them for their state in parallel.
   *
   * @param addresses API addresses by name
   * @param limit for all requests together
   * @param former leader whose key has just expired; not waited for once all others have answered
   * @return an answer for every name; {@link PeerAnswer#unreachable} if there was none
   */
  SortedMap<String, PeerAnswer> ask(
      Map<String, String> addresses, Duration limit, Optional<String> former);

  /**
   * Announces to all of them that this node is the leader without the store; true if all have
   * accepted it.
   *
   * @param positions receives the WAL position of each
   */
  boolean sendFailsafe(
      Map<String, String> addresses,
      Map<String, Object> body,
      Duration limit,
      BiConsumer<String, Lsn> positions);
}
