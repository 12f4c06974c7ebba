package dev.ordeal.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.fault.Fault;
import dev.ordeal.environment.running.AppliedFault;
import dev.ordeal.environment.running.Environment;
import dev.ordeal.environment.running.Faults;
import dev.ordeal.language.DeliberateLoss;
import dev.ordeal.language.Scenario;
import dev.ordeal.language.Step;
import dev.ordeal.workload.MemoryRecorder;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import dev.ordeal.world.World;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A drill whose undo takes longer than the pause before the next fault. */
class SlowUndoTest {
  private final List<String> commands = new ArrayList<>();
  @TempDir private Path folder;

  @Test
  void faults_that_were_not_planned_to_overlap_do_not() throws IOException {
    Scenario scenario = drill("5s");
    play(scenario);

    assertThat(DeliberateLoss.isIn(scenario)).isFalse();
    assertThat(commands).containsExactly("run db2", "undo db2", "run db1");
  }

  @Test
  void faults_that_were_planned_to_overlap_do() throws IOException {
    Scenario scenario = drill("3s");
    play(scenario);

    assertThat(DeliberateLoss.isIn(scenario)).isTrue();
    assertThat(commands).containsExactly("run db2", "run db1");
  }

  private Scenario drill(String pause) throws IOException {
    Files.writeString(
        folder.resolve("shop.yaml"),
        """
        existing:
          cluster: shop
          writes: postgresql://app@shop.invalid/shop
          members:
            db1: { postgresql: db1.invalid:5432, rest-api: "http://db1.invalid:8008" }
            db2: { postgresql: db2.invalid:5432, rest-api: "http://db2.invalid:8008" }
          faults: { power-off: systemd }
        """);
    return SimulatedRun.read(
        Files.writeString(
            folder.resolve("drill.yaml"),
            """
            scenario: one node after the other
            environment: shop.yaml
            workload: { writes: 50/s }
            steps:
              - { power-off: db2, for: 4s }
              - { after: %s, power-off: db1 }
            promises: { leaders-at-once: { at-most: 1 } }
            """
                .formatted(pause)));
  }

  private void play(Scenario scenario) {
    var _ =
        SimulatedWorld.compute(
            1,
            SimulationLimits.USUAL,
            world -> {
              var run =
                  RunContext.of(
                      world, environment(scenario, world), new MemoryRecorder(world), List.of());
              try (var runner = new StepRunner(run, Optional.empty(), false)) {
                for (Step step : scenario.steps()) {
                  world.sleep(step.after().atLeast());
                  assertThat(runner.run(step).isMet()).isTrue();
                }
              }
              return commands;
            });
  }

  private Environment environment(Scenario scenario, World world) {
    Faults faults =
        fault -> {
          commands.add("run " + fault.targets().getFirst());
          return new SlowToUndo(fault, world, commands);
        };
    return (Environment)
        Proxy.newProxyInstance(
            Environment.class.getClassLoader(),
            new Class<?>[] {Environment.class},
            (_, method, _) ->
                switch (method.getName()) {
                  case "plan" -> scenario.plan();
                  case "faults" -> faults;
                  case "links", "secrets" -> List.of();
                  default -> null;
                });
  }

  private record SlowToUndo(Fault fault, World world, List<String> commands)
      implements AppliedFault {
    @Override
    public List<String> targets() {
      return fault.targets();
    }

    @Override
    public String means() {
      return "a command";
    }

    @Override
    public Optional<String> observeEffect(Duration limit) {
      return Optional.of("it is down");
    }

    @Override
    public String heal() {
      world.sleep(Duration.ofSeconds(10));
      commands.add("undo " + targets().getFirst());
      return "undone";
    }

    @Override
    public boolean inForce() {
      return !commands.contains("undo " + targets().getFirst());
    }
  }
}
