package dev.ordeal.explore;

import static dev.ordeal.explore.RandomSteps.group;

import dev.ordeal.checks.LeaderWhenPossible;
import dev.ordeal.environment.plan.EnvironmentLibrary;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.promises.Capability;
import dev.ordeal.world.RealWorld;
import dev.ordeal.yaml.Quantity;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.random.RandomGenerator;

/**
 * Generates random schedules. Most allow any faults at once; some allow so few that stronger
 * promises hold.
 */
final class ScheduleGenerator {
  private static final int KIND_CASES = 9;

  /** In version 2, the first fifteen of so many cases are the kinds that it added. */
  private static final int LATER_KIND_CASES = 28;

  /**
   * The number of elections that the store may need after losing its leader, during which no lease
   * may expire.
   */
  private static final int ELECTIONS = 8;

  private static final int BUSY_CHECKPOINTER_ONE_IN = 8;
  private static final int MOST_TARGETED_FAULTS = 2;

  /**
   * Does not hold after a revoked lease: until the leader notices, it accepts writes without the
   * key.
   */
  static final String MISROUTED = "writes-misrouted";

  static final String LEADERS_AT_ONCE = "leaders-at-once";
  static final String SESSIONS_CLOSED = "old-sessions-closed";
  static final String LOST = "acknowledged-writes-lost";
  static final String LINEARIZABLE = "registers-linearizable";
  static final String TIMELINES_LOST = "timelines-lost";
  static final String ARCHIVE_COMPLETE = "archive-complete";
  static final List<String> ABOUT_LOST_WRITES = List.of(LOST, LINEARIZABLE, TIMELINES_LOST);

  private final List<DraftEnvironment> environments;
  private final int version;

  /**
   * @param environments names or files of environments, at least one
   */
  ScheduleGenerator(List<String> environments) {
    this.version = Exploration.FIRST_GENERATOR;
    this.environments =
        environments.stream().map(name -> new DraftEnvironment(name, Optional.empty())).toList();
  }

  /**
   * @param store replaces the default store, which all shipped environments have
   * @param version a seed gives the same schedule under the same version in every release
   */
  ScheduleGenerator(List<String> environments, StoreKind store, int version) {
    this.version = version;
    Optional<StoreKind> other = Optional.of(store).filter(kind -> kind != StoreKind.DEFAULT);
    this.environments =
        environments.stream().map(name -> DraftEnvironment.simulated(name, other)).toList();
  }

  /**
   * A generated schedule that has not been run yet.
   *
   * @param targetedFaults the maximum number of faults to add where an agent changes something
   */
  record Schedule(DraftScenario draft, RandomSteps randomSteps, int targetedFaults) {}

  Schedule generate(long seed) {
    RandomGenerator random = RealWorld.of(seed).random("schedule");
    DraftEnvironment environment = environments.get(random.nextInt(environments.size()));
    EnvironmentPlan plan = environment.plan();
    boolean isVaried =
        version > 1 && EnvironmentLibrary.shippedNames().contains(environment.name());
    if (isVaried && plan.offers(Capability.FAST_FAILOVER)) {
      environment =
          FastFailoverSchedules.environment(environment, RandomSteps.of(random, plan, version));
      plan = environment.plan();
    }
    ScheduleKind kind = version == 1 ? chooseKind(random, plan) : chooseLaterKind(random, plan);
    while (version > 1 && !isVaried && !leavesUnchanged(kind, environment, plan)) {
      kind = chooseLaterKind(random, plan);
    }
    if (isVaried) {
      DraftEnvironment varied =
          EnvironmentVariations.of(environment, RandomSteps.of(random, plan, version));
      if (version > 3) {
        varied = EligibilityVariations.of(varied, RandomSteps.of(random, plan, version));
        if (kind instanceof Reconfigurations) {
          // A step may turn strict mode on.
          varied = EligibilityVariations.withStandby(varied);
        }
      }
      environment = kind.environment(environment, varied);
      plan = environment.plan();
    }
    RandomSteps randomSteps = RandomSteps.of(random, plan, version);
    List<DraftStep> steps = kind.steps(randomSteps);
    SequencedMap<String, Object> promises = promises(plan);
    if (version > 3) {
      promises.put(
          LeaderWhenPossible.PROMISE,
          group("within", Quantity.text(ElectionSteps.bound(plan, steps))));
      if (plan.hasArchive()) {
        promises.put(ARCHIVE_COMPLETE, group());
      }
    }
    SequencedMap<String, Object> workload = workload(plan);
    workload.putAll(kind.workload());
    if (version > 3 && ElectionSteps.endsWithCalm(plan, steps)) {
      // The search for an order cannot handle as many unknown outcomes as a long outage gives.
      workload.remove("registers");
      promises.remove(LINEARIZABLE);
    }
    if (workload.containsKey("consumer")) {
      promises.put(ConsumedSlot.PROMISE, group("exactly", 0));
    }
    kind.excludedPromises(steps).forEach(promises::remove);
    if (steps.stream().anyMatch(FaultKind::revokesLease)) {
      promises.remove(MISROUTED);
    }
    SequencedMap<String, Object> specialPromises = kind.promises(steps);
    promises.putAll(specialPromises);
    // Special promises hold only without further faults.
    int targetedFaults =
        specialPromises.isEmpty() ? randomSteps.between(0, MOST_TARGETED_FAULTS) : 0;
    var draft =
        new DraftScenario(
            "generated from seed " + seed,
            "A generated schedule.",
            environment,
            workload,
            steps,
            promises);
    return new Schedule(draft, randomSteps, targetedFaults);
  }

  /**
   * A user's environment is explored as it is, so a kind that needs other settings does not suit
   * it.
   */
  private static boolean leavesUnchanged(
      ScheduleKind kind, DraftEnvironment environment, EnvironmentPlan plan) {
    // Kinds add and remove the archive by its key.
    DraftEnvironment stated = plan.hasArchive() ? environment.with("archive", "on") : environment;
    return kind.environment(stated, stated).equals(stated);
  }

  private ScheduleKind chooseKind(RandomGenerator random, EnvironmentPlan plan) {
    if (plan.offers(Capability.FAST_FAILOVER) && random.nextBoolean()) {
      return FastFailoverSchedules.aimedAtBallot(random);
    }
    Duration elections = plan.store().electionTimeout().multipliedBy(ELECTIONS);
    boolean leasesOutlastElections = plan.agent().timeToLive().compareTo(elections) > 0;
    return switch (random.nextInt(KIND_CASES)) {
      case 0 -> leasesOutlastElections ? new StoreMemberFaults(version > 1) : new RandomFaults();
      case 1 -> new LongLeaderFailure(plan, excuses());
      case 2 -> new SuccessiveLeaderFailures();
      case 3 -> plan.offers(Capability.FAILSAFE_MODE) ? new StoreOutage() : new RandomFaults();
      case 4, 5 -> new FaultsDuringOperations();
      case 6 -> random.nextBoolean() ? new ManualPromotions() : new KeysDeleted(excuses());
      default -> new RandomFaults();
    };
  }

  private ScheduleKind chooseLaterKind(RandomGenerator random, EnvironmentPlan plan) {
    if (version > 3 && random.nextBoolean()) {
      return CalmSchedules.kind(random, plan);
    }
    if (version > 2
        && plan.offers(Capability.SYNCHRONOUS_MODE)
        && random.nextInt(BUSY_CHECKPOINTER_ONE_IN) == 0) {
      return new BusyCheckpointer();
    }
    if (plan.offers(Capability.FAST_FAILOVER)) {
      return FastFailoverSchedules.kind(random, excuses());
    }
    return switch (random.nextInt(LATER_KIND_CASES)) {
      case 0, 1 -> new ReplayLag();
      case 2 -> new HangingPromotion(plan, random.nextBoolean());
      case 3 -> new ReplicaOutOfStep(random.nextBoolean());
      case 4 -> new DisturbedAgents(new RandomFaults());
      case 5 ->
          new DisturbedAgents(
              random.nextBoolean() ? new FaultsDuringOperations() : new SuccessiveLeaderFailures());
      case 6, 7 -> new Reconfigurations();
      case 8 -> new OperatorDecides(random.nextBoolean(), excuses());
      case 9 -> new DemotedCluster(random.nextBoolean());
      case 10 -> new SlowLeader();
      case 11, 12, 13 -> new KeysWritten(excuses());
      case 14 ->
          random.nextInt(5) == 0
              ? new NodeWiped()
              : new StoreRestored(random.nextInt(3) == 0, excuses());
      default -> chooseKind(random, plan);
    };
  }

  /** Versions before 4 leave out promises that an agent without a durable memory cannot keep. */
  private boolean excuses() {
    return version < 4;
  }

  static boolean isOn(EnvironmentPlan plan, String setting) {
    return String.valueOf(plan.agent().configuration().get(setting)).equals("true");
  }

  private static SequencedMap<String, Object> workload(EnvironmentPlan plan) {
    SequencedMap<String, Object> workload = group("writes", "50/s", "reads", "20/s");
    if (plan.offers(Capability.SYNCHRONOUS_MODE) && !plan.offers(Capability.FAST_FAILOVER)) {
      workload.put("registers", "10/s");
    }
    workload.put("long-sessions", 3);
    return workload;
  }

  /**
   * The promises that hold under any faults. They limit no failover time, and forbid lost writes
   * only with synchronous replication. In failsafe mode a leader may accept writes without the key
   * and keep its sessions; with fast failover a former leader may serve stale reads.
   */
  static SequencedMap<String, Object> promises(EnvironmentPlan plan) {
    SequencedMap<String, Object> promises = group(LEADERS_AT_ONCE, group("at-most", 1));
    if (!plan.offers(Capability.FAILSAFE_MODE)) {
      promises.put(MISROUTED, group("at-most", 0));
      promises.put(SESSIONS_CLOSED, group("within", "10s"));
    }
    if (plan.offers(Capability.SYNCHRONOUS_MODE)) {
      promises.put(LOST, group("exactly", 0));
    }
    if (plan.offers(Capability.SYNCHRONOUS_MODE) && !plan.offers(Capability.FAST_FAILOVER)) {
      promises.put(LINEARIZABLE, group("limit", "10s", "unacknowledged-reads", "ignored"));
    }
    if (isOn(plan, "check_timeline")) {
      promises.put(TIMELINES_LOST, group("at-most", 0, "lasting", longerThanALease(plan)));
    }
    promises.put("every-node-streams-again", group("within", "100s"));
    return promises;
  }

  /**
   * A node that has been the leader for longer than this has renewed its lease and had a cycle to
   * write {@code history}.
   */
  private static String longerThanALease(EnvironmentPlan plan) {
    Duration cycles = plan.agent().loopWait().multipliedBy(2);
    return Quantity.text(plan.agent().timeToLive().plus(cycles));
  }
}
