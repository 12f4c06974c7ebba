package dev.ordeal.agent.policy.rules;

import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.Epoch;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.MemberRole;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.Rule;
import dev.ordeal.agent.policy.model.SyncState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Ends the state in which the nodes' records are ahead of the store; see {@link Epoch}. */
final class StoreOutdated extends Rule {
  StoreOutdated() {
    super(
        "store-outdated",
        "If the DCS has gone back to an earlier state, the leader resets the synchronous state and"
            + " begins a new epoch. A replica does so for a leader that has not done it within"
            + " ttl.");
  }

  @Override
  public Optional<Decision> evaluate(Observation seen) {
    if (!seen.isStoreOutdated()) {
      return Optional.empty();
    }
    String reason = "the DCS was restored or replaced; beginning a new epoch";
    if (seen.leads() && HandoverInProgress.leadsByServer(seen)) {
      List<Action> actions = new ArrayList<>();
      if (seen.settings().isSynchronous()) {
        actions.add(
            new Action.WriteSync(
                SyncState.of(seen.me(), Set.of(), 0, seen.store().sync().revision())));
      }
      actions.add(new Action.BeginEpoch(seen.me()));
      return decide(reason, actions);
    }
    return seen.otherLeader()
        .filter(leader -> hasHadItsTime(seen, leader))
        .flatMap(leader -> decide(reason, new Action.BeginEpoch(leader.name())));
  }

  /** What the winner of an election does once it has written the key {@code sync}. */
  static List<Action> afterElection(Observation seen) {
    return seen.isStoreOutdated() ? List.of(new Action.BeginEpoch(seen.me())) : List.of();
  }

  /** Patroni knows no epochs, but corrects the other keys in each cycle. */
  private static boolean hasHadItsTime(Observation seen, Member leader) {
    Duration timeToLive = seen.settings().timing().timeToLive();
    return seen.server().replication().streaming()
        && (leader.role() == MemberRole.PRIMARY || leader.role() == MemberRole.STANDBY_LEADER)
        && seen.memory()
            .store()
            .outdatedSince()
            .flatMap(since ->
                seen.store()
                    .statusSeen()
                    .filter(written -> written.isAfter(since.plus(timeToLive))))
            .isPresent();
  }
}
