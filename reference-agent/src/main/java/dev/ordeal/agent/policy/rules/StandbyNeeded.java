package dev.ordeal.agent.policy.rules;

import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.Rule;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.SyncState;
import dev.ordeal.agent.policy.model.SynchronousCommitSetting;
import dev.ordeal.agent.policy.model.Upstream;
import dev.ordeal.agent.policy.replication.ReplicationSources;
import java.util.Optional;

/**
 * PostgreSQL starts a WAL receiver only when it has replayed all that it has. A query that holds up
 * replay would thus hold up the commits of a new or restarted primary, or leave it without a
 * synchronous standby. With {@code remote_apply}, commits wait for replay itself.
 */
final class StandbyNeeded extends Rule {
  StandbyNeeded() {
    super(
        "standby-needed",
        "If the leader needs this standby and it does not stream, or commits wait for its replay,"
            + " end any conflict of its sessions with recovery.");
  }

  @Override
  public Optional<Decision> evaluate(Observation seen) {
    boolean applies =
        seen.settings().isSynchronous()
            && !seen.settings().paused()
            && seen.storeReachable()
            && seen.store().ballot().isEmpty()
            && seen.otherLeader().filter(Member::hasAddress).isPresent()
            && seen.server().isReplica()
            && seen.job().isEmpty()
            && seen.fromServer().silentSince().queries().isEmpty()
            && (streamsFromLeader(seen) ? isReplayAwaited(seen) : isNeeded(seen));
    return applies
        ? decide("commits may wait for this standby", new Action.EndRecoveryConflict())
        : Optional.empty();
  }

  private static boolean isNeeded(Observation seen) {
    SyncState sync = seen.store().sync();
    long streaming =
        seen.store().membersBut(seen.me()).stream()
            .filter(member -> sync.isStandby(member.name()) && member.isStreaming())
            .count();
    return sync.isStandby(seen.me())
        || (streaming < Math.max(1, seen.settings().synchronous().nodeCount())
            && !seen.tags().noSync()
            && !seen.tags().noStream());
  }

  private static boolean isReplayAwaited(Observation seen) {
    return SynchronousCommitSetting.of(seen.settings()).level().equals("remote_apply")
        && seen.store().sync().isStandby(seen.me());
  }

  /** The receiver outlasts a former leader until {@code wal_receiver_timeout}. */
  private static boolean streamsFromLeader(Observation seen) {
    Server server = seen.server();
    Optional<Upstream> wanted = ReplicationSources.upstream(seen);
    return server.replication().streaming()
        && server.replication().upstream().stream().allMatch(it -> wanted.equals(Optional.of(it)))
        && server.wal().timeline().filter(own -> own < seen.store().timeline()).isEmpty();
  }
}
