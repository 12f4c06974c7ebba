package dev.ordeal.agent.policy.rules;

import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.Policy;
import dev.ordeal.agent.policy.model.Rule;
import dev.ordeal.agent.policy.takeover.BallotClosed;
import dev.ordeal.agent.policy.takeover.BallotOpened;
import dev.ordeal.agent.policy.takeover.BallotVoted;
import dev.ordeal.agent.policy.takeover.BallotWon;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** An ordered list of rules; the first one that returns a decision wins. */
public final class HaPolicy implements Policy {
  /** Each of these applies in every cycle that it concerns, before the first of the others. */
  static final List<Rule> STANDING =
      List.of(
          new FailsafeAgreed(),
          new ServerGuarded(),
          new LeaderFenced(),
          new ReplayNeedsRestart(),
          new BallotClosed(),
          new StandbyNeeded());

  static final List<Rule> RULES =
      List.of(
          new NameInUse(),
          new RestoredLeaderKey(),
          new LeadershipLost(),
          new ReplicaStarting(),
          new JobStalled(),
          new SourceGone(),
          new JobInProgress(),
          new StoreUnreachable(),
          new Reinitialization(),
          new DataDirectoryEmpty(),
          new ForeignCluster(),
          new ClusterUninitialized(),
          new LeaderToBePromoted(),
          new KeyUnderOldLease(),
          new RestartRequested(),
          new ServerDown(),
          new ServerStarting(),
          new WatchdogMissing(),
          new PrimaryWithoutKey(),
          new LeaderRace(),
          new LeaseExpired(),
          new ServerSilent(),
          new PausedReplicaLeads(),
          new ClusterDemoted(),
          new Promotion(),
          new StoreOutdated(),
          new HandoverInProgress(),
          new DiskFull(),
          new BallotWon(),
          new BallotVoted(),
          new BallotOpened(),
          new WrongTarget(),
          new WalDiverged(),
          new WalMissing(),
          new StandbyLeader(),
          new LeaderDuties(),
          new FollowLeader(),
          new WaitForLeader());

  /** The policy of the reference agent. */
  public static final HaPolicy STANDARD = new HaPolicy(RULES);

  private final List<Rule> rules;

  private HaPolicy(List<Rule> rules) {
    this.rules = List.copyOf(rules);
  }

  /**
   * The policy without one of its rules: a deliberate defect, to test whether the checks detect it.
   *
   * @throws IllegalArgumentException where it has no such rule
   */
  public HaPolicy without(String name) {
    List<Rule> others = rules.stream().filter(rule -> !rule.name().equals(name)).toList();
    if (others.size() == rules.size()) {
      throw new IllegalArgumentException("unknown rule \"" + name + "\"; the rules are " + names());
    }
    return new HaPolicy(others);
  }

  @Override
  public Decision decide(Observation seen) {
    for (Rule rule : rules) {
      Optional<Decision> decision = rule.evaluate(seen);
      if (decision.isPresent()) {
        return decision.get();
      }
    }
    throw new IllegalStateException("no rule returned a decision; the last rule must always apply");
  }

  /** The decisions of the standing rules, in order. */
  public static List<Decision> standing(Observation seen) {
    List<Decision> decisions = new ArrayList<>();
    for (Rule rule : STANDING) {
      rule.evaluate(seen).ifPresent(decisions::add);
    }
    return decisions;
  }

  /** The names of the rules, in the order of evaluation. */
  public static List<String> names() {
    return RULES.stream().map(Rule::name).toList();
  }
}
