package dev.ordeal.trials;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.ordeal.engine.Judgement;
import dev.ordeal.engine.ScenarioEngine;
import dev.ordeal.environment.plan.EnvironmentLibrary;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.language.Scenario;
import dev.ordeal.language.ScenarioReader;
import dev.ordeal.safety.ObservedFact.State;
import dev.ordeal.safety.RunSafety;
import dev.ordeal.simulation.GroundTruth;
import dev.ordeal.simulation.SimulatedEnvironment;
import dev.ordeal.workload.MemoryRecorder;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.TaskGroup;
import dev.ordeal.yaml.Problems;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The reported safety facts of generated runs agree with the simulation's own truth. */
class SafetyFactsPropertyTest {

  private static final int SEEDS = Integer.getInteger("ordeal.seeds", 24);

  /** An outage counts from the fault, which is up to one write after the last acknowledgement. */
  private static final double WRITE_INTERVAL = 0.025;

  /** Each end of an overlap is known to within one test write of the sensors. */
  private static final double TWO_SAMPLES = 0.2;

  private static final List<String> FAULTS =
      List.of(
          "{ power-off: leader }",
          "{ cut: { between: leader, and: every-replica, by: silence } }, { after: TIME, power-off:"
              + " leader }",
          "{ pause: { agent: node3 }, for: TIME }, { promote-server: node3 }",
          "{ kill: { server: leader } }",
          "{ cut: { between: leader, and: every-replica, by: silence } }, { cut: { between: leader,"
              + " and: every-dcs-member, by: silence } }",
          "{ pause: any-replica, for: TIME }");

  private record Observed(Evidence evidence, GroundTruth.Totals truth) {}

  private static boolean isBlind(int seed) {
    return seed / FAULTS.size() % 4 == 3;
  }

  private static Scenario scenario(int seed) {
    var random = new SplittableRandom(seed);
    String text =
        """
        scenario: generated
        environment: %s
        first-leader: node1
        workload: { writes: %d/s }
        steps: [%s, { wait: 7s }]
        promises: { leader-changes: { at-most: 9 } }
        %s
        """
            .formatted(
                random.nextInt(3) == 0 ? "three-nodes-synchronous" : "three-nodes",
                random.nextInt(50, 90),
                FAULTS.get(seed % FAULTS.size()).replace("TIME", random.nextInt(500, 3000) + "ms"),
                isBlind(seed) ? "sensors-off: [{ sensor: commit, target: node3 }]" : "");
    var problems = new Problems();
    return ScenarioReader.read("generated.yaml", text, EnvironmentLibrary.shipped(), problems)
        .orElseThrow(() -> new AssertionError(problems.inOrder()));
  }

  private static Observed run(Scenario scenario, int seed) {
    return SimulatedWorld.compute(
        seed,
        new SimulationBudget(scenario).limits(),
        world -> {
          var description = RunDescriptions.of(scenario, Path.of("generated.yaml"), seed, world);
          var recorder = new MemoryRecorder(world);
          try (var environment = new SimulatedEnvironment(scenario.plan(), world, Set.of())) {
            var truth = new GroundTruth(environment, world);
            TaskGroup tasks = world.group("truth");
            new ScenarioEngine(
                    world, truth.tapped(), scenario, recorder, List.of(), Optional.empty())
                .run(_ -> truth.start(tasks));
            tasks.kill();
            return new Observed(new Evidence(description, recorder.events()), truth.totals());
          }
        });
  }

  @Test
  void the_facts_are_true_or_not_observed() {
    Set<String> cases = new TreeSet<>();
    for (int seed = 0; seed < SEEDS; seed++) {
      Scenario scenario = scenario(seed);
      Observed run = run(scenario, seed);
      GroundTruth.Totals truth = run.truth();
      RunSafety facts =
          RunSafety.of(run.evidence(), Judgement.of(scenario, run.evidence()).verdicts());
      String context =
          "seed %d: %s, %s%n%s".formatted(seed, truth, facts.findings(), scenario.text());

      assertThat(facts.outage().value())
          .as(context)
          .hasValueCloseTo(truth.outageSeconds(), within(WRITE_INTERVAL));
      assertThat(facts.lostWrites().value()).as(context).hasValue((double) truth.lostWrites());
      assertThat(facts.lostWrites().state())
          .as(context)
          .isEqualTo(truth.lostWrites() > 0 ? State.VIOLATED : State.CLEAR);
      if (isBlind(seed)) {
        assertThat(facts.primaries().state()).as(context).isEqualTo(State.UNKNOWN);
      } else {
        assertThat(facts.primaries().state())
            .as(context)
            .isEqualTo(truth.splitSeconds() > 0 ? State.VIOLATED : State.CLEAR);
        assertThat(facts.splitSeconds())
            .as(context)
            .isCloseTo(truth.splitSeconds(), within(TWO_SAMPLES));
      }
      cases.add(truth.lostWrites() > 0 ? "loss" : "no loss");
      cases.add(truth.splitSeconds() > 0 ? "two primaries" : "one primary");
      cases.add(truth.outageSeconds() > 1 ? "outage" : "no outage");
    }
    assertThat(cases).as("each fact both occurred and did not").hasSize(6);
  }
}
