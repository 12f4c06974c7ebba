package dev.ordeal.agent.policy.election;

import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.PeerAnswer;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.Upstream;
import java.util.Comparator;
import java.util.Optional;

/**
 * The replica that a candidate streams from while there is no leader. The node with the last
 * commits may be unable to lead, because of its tags or because it cannot reach the store. Once the
 * candidate has its WAL, it also has its vote. Pure.
 */
public final class CatchUp {
  private CatchUp() {}

  /** The most advanced replica, if it is ahead of this node and has not taken the key at once. */
  public static Optional<Upstream> source(Observation seen) {
    if (seen.isStandbyCluster()
        || seen.tags().noStream()
        || !Election.hasLasted(seen, Precedence.HEAD_START)) {
      return Optional.empty();
    }
    return seen.answers().stream()
        .filter(answer -> Eligibility.isComparable(seen, answer) && continuesMyWal(seen, answer))
        .sorted(
            Comparator.comparing((PeerAnswer answer) -> answer.timeline().orElse(0))
                .thenComparing(answer -> answer.position().orElseThrow())
                .reversed())
        .flatMap(answer -> seen.record().server(answer.name()).stream())
        .findFirst();
  }

  private static boolean continuesMyWal(Observation seen, PeerAnswer answer) {
    Server.Wal mine = seen.server().wal();
    boolean isSameBranch =
        answer.timeline().equals(mine.timeline()) || Votes.isOfLeader(seen, answer.timeline());
    return isSameBranch
        && mine.position().isPresent()
        && Precedence.compareWal(seen, answer) > 0
        && !Election.hasWalOf(seen, answer)
        && !seen.store().showsDivergence(mine.timeline(), mine.position())
        && !seen.store().showsDivergence(answer.timeline(), answer.position());
  }
}
