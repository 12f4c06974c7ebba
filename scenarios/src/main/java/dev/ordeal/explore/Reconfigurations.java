package dev.ordeal.explore;

import static dev.ordeal.explore.RandomSteps.group;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A kind of random schedule in which the dynamic configuration changes between faults. */
final class Reconfigurations implements ScheduleKind {
  private static final int MOST_CHANGES = 3;
  private static final String MODE = "synchronous_mode";
  private static final String FAILSAFE = "failsafe_mode";
  private static final String CONNECTIONS = "postgresql.parameters.max_connections";

  private static final List<Map<String, Object>> CHANGES =
      List.of(
          group(MODE, true),
          group(MODE, "quorum"),
          group(MODE, false),
          group("synchronous_node_count", 1),
          group("synchronous_node_count", 2),
          group("synchronous_mode_strict", true),
          group("synchronous_mode_strict", false),
          group(FAILSAFE, true),
          group(FAILSAFE, false),
          group("postgresql.parameters.synchronous_commit", "remote_write"),
          group("fast_failover", false),
          group("ttl", 5),
          group("ttl", 8),
          group(CONNECTIONS, 150),
          group(CONNECTIONS, 300));

  @Override
  public List<DraftStep> steps(RandomSteps randomSteps) {
    List<FaultKind> kinds = FaultKind.swarm(randomSteps);
    List<DraftStep> steps = new ArrayList<>();
    for (int i = randomSteps.between(1, MOST_CHANGES); i > 0; i--) {
      var change = new LinkedHashMap<>(randomSteps.pick(CHANGES));
      steps.add(
          new DraftStep(randomSteps.after(), "reconfigure", change, Optional.empty())
              .inBackground());
      if (change.containsKey(CONNECTIONS)) {
        steps.add(DraftStep.once(randomSteps.after(), "restart-server", "leader"));
      }
      if (randomSteps.random().nextBoolean()) {
        steps.add(randomSteps.pick(kinds).generate(randomSteps));
      }
    }
    steps.add(randomSteps.finalWait());
    return steps;
  }

  /** These depend on settings that may have changed. */
  @Override
  public List<String> excludedPromises(List<DraftStep> steps) {
    List<String> excluded = new ArrayList<>(List.of(ScheduleGenerator.TIMELINES_LOST));
    if (sets(steps, MODE, false)) {
      excluded.addAll(List.of(ScheduleGenerator.LOST, ScheduleGenerator.LINEARIZABLE));
    }
    if (sets(steps, FAILSAFE, true)) {
      excluded.addAll(List.of(ScheduleGenerator.MISROUTED, ScheduleGenerator.SESSIONS_CLOSED));
    }
    return excluded;
  }

  private static boolean sets(List<DraftStep> steps, String setting, Object value) {
    return steps.stream().anyMatch(step -> step.meaning().equals(Map.of(setting, value)));
  }
}
