package dev.ordeal.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.Verdict;
import dev.ordeal.environment.Command;
import dev.ordeal.environment.running.Environment;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.evidence.EvidenceBuilder;
import dev.ordeal.language.Scenario;
import dev.ordeal.simulation.SimulatedEnvironment;
import dev.ordeal.workload.MemoryRecorder;
import dev.ordeal.world.Moment;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import dev.ordeal.world.World;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A command in the background that ends three seconds after its start. */
class BackgroundCommandTest {
  private static final Duration LENGTH = Duration.ofSeconds(3);

  @ParameterizedTest
  @CsvSource({
    "0, wait: 1s, PASS",
    "1, wait: 1s, FAIL",
    "1, kill: node3, FAIL",
    "1, kill: node2, PASS",
    "1, kill: leader, PASS"
  })
  void its_failure_breaks_the_story_unless_a_fault_may_have_ended_it(
      int status, String next, Outcome outcome) {
    Scenario scenario =
        SimulatedRun.written(
            """
            scenario: s
            environment: three-nodes
            first-leader: node1
            workload: { writes: 20/s }
            steps: [{ exec: { on: node2, run: work }, background: on }, %s, wait: 5s]
            promises: { leader-changes: { at-most: 9 } }
            """
                .formatted(next));

    Evidence evidence =
        SimulatedWorld.compute(
            1,
            SimulationLimits.USUAL,
            world -> {
              var recorder = new MemoryRecorder(world);
              try (var simulated = new SimulatedEnvironment(scenario.plan(), world, Set.of())) {
                new ScenarioEngine(
                        world,
                        withCommands(simulated, world, status),
                        scenario,
                        recorder,
                        List.of(),
                        Optional.empty())
                    .run(Environment::start);
              }
              return new Evidence(new EvidenceBuilder().build().run(), recorder.events());
            });

    Verdict story = new StepsCompleted().judge(evidence);
    assertThat(story.outcome()).as(story.words()).isEqualTo(outcome);
  }

  private static Environment withCommands(Environment simulated, World world, int status) {
    return (Environment)
        Proxy.newProxyInstance(
            Environment.class.getClassLoader(),
            new Class<?>[] {Environment.class},
            (_, method, arguments) ->
                method.getReturnType() == Command.Running.class
                    ? new Ending(world, world.monotonic().plus(LENGTH), status)
                    : method.invoke(simulated, arguments));
  }

  private record Ending(World world, Moment end, int status) implements Command.Running {
    @Override
    public Optional<Command.Result> await(Duration limit) {
      world.sleep(
          Duration.ofNanos(Math.clamp(end.since(world.monotonic()).toNanos(), 0, limit.toNanos())));
      return Optional.of(new Command.Result(Optional.of(status), ""))
          .filter(_ -> !world.monotonic().isBefore(end));
    }

    @Override
    public String stop() {
      return "";
    }
  }
}
