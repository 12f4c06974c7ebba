package dev.ordeal.explore;

import static dev.ordeal.explore.RandomSteps.group;

import dev.ordeal.environment.plan.AgentPlan;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.StoragePlan;
import dev.ordeal.language.Scenario;
import dev.ordeal.promises.Capability;
import dev.ordeal.world.RealWorld;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;

/**
 * Random faults during random background work, for {@code soak --busy}, with the consumer of a
 * logical slot, foreign WAL receivers and scheduled operations. No fault destroys a disk or
 * overrides the agents, so the promises of synchronous replication apply to every schedule.
 */
public final class BusySchedules {
  private static final List<FaultKind> USUAL =
      List.of(
          FaultKind.POWER_OFF,
          FaultKind.KILL_SERVER,
          FaultKind.KILL_BACKEND,
          FaultKind.SWITCHOVER_TO_ANY,
          FaultKind.RESTART_SERVER,
          FaultKind.ISOLATE_NODE,
          FaultKind.CUT_REPLICATION,
          FaultKind.CUT_NODE_FROM_STORE);
  private static final int MOST_FAULTS = 3;
  private static final Duration SHORTEST_FAULT = Duration.ofMillis(1500);

  private final DraftEnvironment environment;
  private final EnvironmentPlan plan;

  /**
   * @param name the name or the file of an environment
   * @param agent replaces the kind and the times of its own
   */
  public BusySchedules(String name, Optional<AgentPlan> agent) {
    DraftEnvironment block =
        new DraftEnvironment(name, Optional.empty()).with("storage", "block").with("archive", "on");
    block = agent.map(block::under).orElse(block);
    block = ConsumedSlot.withSlot(block);
    environment =
        block.plan().offers(Capability.DATA)
            ? block
            : block.with("disk", "4GB").with("data", group("size", "100MB"));
    plan = environment.plan();
  }

  public Scenario scenario(long seed) {
    var random =
        RandomSteps.of(
            RealWorld.of(seed).random("busy schedule"), plan, Exploration.FIRST_GENERATOR);
    SequencedMap<String, Object> background = background(random);
    List<DraftStep> steps = new ArrayList<>(List.of(DraftStep.waiting(random.between(1, 8))));
    // A stream of its own, so that a seed keeps its faults.
    var extras =
        RandomSteps.of(RealWorld.of(seed).random("busy extras"), plan, Exploration.FIRST_GENERATOR);
    if (extras.random().nextBoolean()) {
      String kind = extras.pick("physical", "logical");
      // On a standby, a new logical slot waits for the primary's next snapshot record.
      steps.addFirst(
          ForeignConfirmations.receiver(
              kind.equals("logical") ? "leader" : "every-node", kind, extras));
    }
    Optional<Duration> due =
        Optional.of(ScheduledOperations.soon(extras)).filter(_ -> extras.between(1, 3) == 1);
    due.ifPresent(time -> steps.add(ScheduledOperations.operation(time, extras)));
    if (random.between(1, 5) == 1) {
      background.put("checkpoint", group("pause", "100ms"));
      steps.addAll(standbysReturnDuringCheckpoint(random));
    } else if (random.between(1, 8) == 1) {
      background.put("checkpoint", group("pause", "2m"));
      background.put("bulk-load", group("rows", random.between(50, 70) * 1000));
      background.remove("base-backup");
      steps.addAll(primaryDivergesDuringSpreadCheckpoint(random));
    } else {
      Stream.generate(() -> fault(random))
          .limit(random.between(1, MOST_FAULTS))
          .map(BusySchedules::observable)
          .forEach(steps::add);
    }
    steps.add(
        DraftStep.once(
            steps.getLast().lasts().orElse(Duration.ofSeconds(3)), "heal", "everything"));
    // The next round must not inherit the request.
    due.ifPresent(time -> steps.add(DraftStep.waiting(time.plus(beyondLease()).toSeconds())));
    steps.add(
        new DraftStep(
            Duration.ZERO,
            DraftStep.AWAIT,
            group("writes", "flowing"),
            Optional.of(Duration.ofMinutes(2))));
    SequencedMap<String, Object> promises = ScheduleGenerator.promises(plan);
    promises.remove(ScheduleGenerator.SESSIONS_CLOSED);
    promises.remove(ScheduleGenerator.LINEARIZABLE);
    List.of("data-intact", "replicas-identical", ScheduleGenerator.ARCHIVE_COMPLETE)
        .forEach(name -> promises.put(name, group()));
    promises.put(ConsumedSlot.PROMISE, group("exactly", 0));
    return new DraftScenario(
            "busy schedule of seed " + seed,
            "A generated schedule.",
            environment,
            group(
                "writes",
                "50/s",
                "background",
                background,
                "consumer",
                ConsumedSlot.consumer(extras.between(1, 4))),
            steps,
            promises)
        .scenario();
  }

  private SequencedMap<String, Object> background(RandomSteps random) {
    SequencedMap<String, Object> work =
        group("bulk-load", group("rows", random.between(5, 80) * 1000));
    if (plan.storage().data().orElseThrow() instanceof StoragePlan.Generated) {
      work.put(
          "pgbench",
          group("clients", random.between(1, 4), "rate", random.between(20, 100) + "/s"));
    }
    for (String kind :
        List.of("long-query", "index-build", "vacuum", "checkpoint", "base-backup")) {
      if (random.between(1, 3) == 1) {
        work.put(kind, group("pause", random.between(3, 20) + "s"));
      }
    }
    return work;
  }

  private DraftStep fault(RandomSteps random) {
    return switch (random.between(1, 10)) {
      case 1, 2 -> lasting(random.after(), "power-off", "leader", beyondLease());
      case 3 ->
          lasting(
              random.after(),
              "power-off",
              List.of("every-node", "every-dcs-member"),
              random.duration());
      case 4, 5 ->
          lasting(
              random.after(),
              random.pick("hang-disk", "fail-disk"),
              random.node(),
              Duration.ofSeconds(random.between(1, 25)));
      case 6 ->
          lasting(
              random.after(),
              random.pick("hang-disk", "fail-disk", "power-off"),
              random.member(),
              random.duration());
      default -> random.pick(USUAL).generate(random);
    };
  }

  /**
   * Commits wait for new standbys only after the checkpointer has reloaded, which a slow disk
   * delays.
   */
  private List<DraftStep> standbysReturnDuringCheckpoint(RandomSteps random) {
    Duration removal = plan.agent().loopWait().plusSeconds(2);
    return List.of(
        lasting(Duration.ZERO, "cut", replication("refusal"), removal.plusSeconds(2)),
        DraftStep.once(
            removal,
            "slow-disk",
            group("node", "leader", "fsync", random.between(200, 600) + "ms")),
        lasting(
            removal.plusMillis(random.between(2000, 6000)),
            "cut",
            replication("silence"),
            beyondLease()),
        lasting(
            Duration.ofMillis(random.between(1500, 2500)), "power-off", "leader", beyondLease()));
  }

  /** The load has started the next checkpoint, so the rewind needs WAL that no slot retains. */
  private List<DraftStep> primaryDivergesDuringSpreadCheckpoint(RandomSteps random) {
    return List.of(
        lasting(
            Duration.ofSeconds(random.between(10, 16)),
            "cut",
            replication("silence"),
            beyondLease()),
        lasting(
            Duration.ofMillis(random.between(200, 1000)), "power-off", "leader", beyondLease()));
  }

  /** On a busy machine a shorter fault is healed before it is seen to take effect. */
  private static DraftStep observable(DraftStep step) {
    return step.lasts().filter(time -> time.compareTo(SHORTEST_FAULT) < 0).isPresent()
        ? lasting(step.after(), step.verb(), step.meaning(), SHORTEST_FAULT)
        : step;
  }

  private static Object replication(String manner) {
    return group("between", "leader", "and", "every-node", "services", "postgresql", "by", manner);
  }

  private Duration beyondLease() {
    return plan.agent().timeToLive().plusSeconds(5);
  }

  private static DraftStep lasting(Duration after, String verb, Object value, Duration time) {
    return new DraftStep(after, verb, value, Optional.of(time));
  }
}
