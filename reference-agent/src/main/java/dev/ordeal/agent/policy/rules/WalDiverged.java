package dev.ordeal.agent.policy.rules;

import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.Rule;
import dev.ordeal.agent.policy.model.Upstream;
import dev.ordeal.agent.policy.model.WalComparison;
import dev.ordeal.agent.policy.replication.ReplicationSources;
import java.util.Optional;

/** A running replica cannot switch to another branch of the WAL: it is stopped and rewound. */
final class WalDiverged extends Rule {
  WalDiverged() {
    super(
        "log-diverged",
        "Rewind a replica whose WAL has diverged from the leader's (in a standby cluster, from the"
            + " remote primary's).");
  }

  @Override
  public Optional<Decision> evaluate(Observation seen) {
    if (seen.fromServer().walComparison() != WalComparison.DIVERGED
        || !seen.server().isReplica()
        || seen.settings().paused()) {
      return Optional.empty();
    }
    Optional<Upstream> upstream = ReplicationSources.upstream(seen);
    return ReplicationSources.authority(seen, upstream)
        .flatMap(authority ->
            repair(seen, upstream, "my WAL has diverged from that of " + authority.name()));
  }

  private Optional<Decision> repair(Observation seen, Optional<Upstream> upstream, String problem) {
    DynamicSettings.Rewind rewind = seen.settings().rewind();
    if (rewind.used()) {
      return decide(problem + "; rewinding", new Action.Rejoin(upstream));
    }
    Optional<Member> leader = seen.otherLeader().filter(Member::hasAddress);
    if (rewind.removeDataOnDivergedTimelines() && leader.isPresent()) {
      return decide(
          problem + "; reinitializing", Reinitialization.copyOfLeader(seen, leader.get()));
    }
    // The rules below still apply: another leader may be one that this WAL has not diverged from.
    return upstream.equals(seen.server().replication().upstream()) && !seen.isNamedLeader()
        ? decide(problem + " and use_pg_rewind is off; reinitialize this member")
        : Optional.empty();
  }
}
