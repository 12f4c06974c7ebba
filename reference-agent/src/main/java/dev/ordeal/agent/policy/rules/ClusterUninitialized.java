package dev.ordeal.agent.policy.rules;

import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.PeerAnswer;
import dev.ordeal.agent.policy.model.Rule;
import java.util.Optional;

/**
 * A replica initializes the cluster only if it has seen a leader here, which means that the keys
 * were deleted; otherwise its primary may belong to another cluster. Without this exception the
 * cluster would stay without a leader if no primary runs at that moment. With synchronous
 * replication the deleted keys no longer tell which members have every acknowledged write. The last
 * leader has them if all others answer and none is ahead of it: no member has led since. Otherwise
 * a primary has to return.
 */
final class ClusterUninitialized extends Rule {
  ClusterUninitialized() {
    super(
        "cluster-uninitialized",
        "If the DCS has no system identifier, publish that of this data directory. A replica does"
            + " so only if it has seen a leader in this cluster and, with synchronous replication,"
            + " was the last leader itself.");
  }

  @Override
  public Optional<Decision> evaluate(Observation seen) {
    if (seen.store().initialize().isPresent()) {
      return Optional.empty();
    }
    Optional<String> mine = seen.server().data().systemIdentifier();
    if (mine.isEmpty()) {
      return Optional.empty();
    }
    if (seen.server().isReplica()
        && !seen.isStandbyCluster()
        && !seen.memory().server().wasPrimary()
        && !hasLostItsKeys(seen)
        && seen.store().leader().isEmpty()) {
      return decide(
          "waiting for a primary to initialize the cluster: the DCS has no system identifier and"
              + " this node is a replica");
    }
    return decide(
        "initializing the cluster in the DCS with the system identifier of this node",
        new Action.CreateInitialize(mine.get()));
  }

  private static boolean hasLostItsKeys(Observation seen) {
    Optional<String> last = seen.memory().lastLeader().name();
    return seen.settings().isSynchronous()
        ? last.filter(seen.me()::equals).isPresent()
            && seen.answers().stream().allMatch(answer -> isNotAhead(seen, answer))
        : last.isPresent();
  }

  private static boolean isNotAhead(Observation seen, PeerAnswer answer) {
    return answer.isReplica()
        && isAtMost(answer.timeline(), seen.server().wal().timeline())
        && isAtMost(answer.position(), seen.server().wal().position());
  }

  private static <T extends Comparable<T>> boolean isAtMost(Optional<T> its, Optional<T> mine) {
    return its.isPresent() && mine.isPresent() && its.get().compareTo(mine.get()) <= 0;
  }
}
