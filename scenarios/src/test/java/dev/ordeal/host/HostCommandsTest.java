package dev.ordeal.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.cli.Called;
import dev.ordeal.cli.StandInEnvironment;
import dev.ordeal.host.control.ControlServer;
import dev.ordeal.host.control.ControlSocketFolder;
import dev.ordeal.terminal.ExitCode;
import dev.ordeal.world.RealWorld;
import dev.ordeal.world.World;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Calls {@code up}, {@code fault} and {@code down} with a fake environment. */
@Timeout(300)
class HostCommandsTest {
  private static final String PROPERTY = "ordeal.sockets";

  @TempDir Path temporary;

  private final World world = RealWorld.of(1);

  @BeforeEach
  void useSeparateSocketFolder() {
    System.setProperty(PROPERTY, temporary.resolve("doors").toString());
  }

  @AfterEach
  void resetSocketFolder() {
    System.clearProperty(PROPERTY);
  }

  /** Hosts an environment in a separate thread with its own terminal, as `up` does. */
  private final class RunningHost implements AutoCloseable {
    final StringWriter terminal = new StringWriter();
    final StandInEnvironment environment;
    final EnvironmentHost host;
    final ControlServer server;
    private final Thread hostThread;

    RunningHost(boolean faultsHaveEffect, List<String> left) throws InterruptedException {
      environment = new StandInEnvironment(world, faultsHaveEffect);
      host =
          new EnvironmentHost(world, new PrintWriter(terminal, true), Optional.empty(), _ -> left);
      server = ControlServer.open(ControlSocketFolder.userDefault(), "three-nodes", host);
      hostThread =
          Thread.ofVirtual()
              .start(() ->
                  host.hold(
                      environment,
                      EnvironmentIntroduction.of("It is up.", server.name(), environment)));
      while (!terminal.toString().contains("End:")) {
        Thread.sleep(10);
      }
    }

    @Override
    public void close() throws InterruptedException {
      host.requestEnd();
      hostThread.join();
      server.close();
    }
  }

  private RunningHost startHost() throws InterruptedException {
    return new RunningHost(true, List.of());
  }

  @Test
  void commands_fail_if_no_environment_is_up() {
    for (String verb : List.of("fault", "down")) {
      var called =
          verb.equals("fault") ? Called.with("fault", "kill: leader") : Called.with("down");
      assertThat(called.exitCode()).isEqualTo(ExitCode.BAD_INPUT.number());
      assertThat(called.error())
          .matches("ordeal: no environment is up; start one with \\S*/ordeal up three-nodes\n");
    }
  }

  @Test
  void if_two_are_up_one_has_to_be_selected() throws Exception {
    try (var _ = startHost();
        var _ = startHost()) {
      var which = Called.with("fault", "--list");
      assertThat(which.exitCode()).isEqualTo(ExitCode.BAD_INPUT.number());
      assertThat(which.error())
          .isEqualTo(
              "ordeal: 2 environments are up; choose one with --of three-nodes, --of"
                  + " three-nodes-2\n");
      var wrong = Called.with("fault", "--list", "--of", "three-node");
      assertThat(wrong.exitCode()).isEqualTo(ExitCode.BAD_INPUT.number());
      assertThat(wrong.error())
          .contains("no environment `three-node` is up; did you mean `three-nodes`?");
      var right = Called.with("fault", "--list", "--of", "three-nodes-2");
      assertThat(right.exitCode()).isZero();
      assertThat(right.output()).isEqualTo("no active faults\n");
    }
  }

  @Test
  void the_introduction_has_versions_and_addresses() throws Exception {
    try (var running = startHost()) {
      assertThat(running.terminal.toString())
          .startsWith("It is up. It runs patroni 4.\n")
          .containsPattern("clients +writes +198.18.65.1:5000")
          .contains("psql -h 198.18.65.1 -p 5000 -U ordeal ordeal")
          .contains("docker exec -it ordeal-stand-in-node1 patronictl list")
          .contains("ORDEAL in ");
    }
  }

  @Test
  void a_fault_is_reported_to_the_client_and_on_the_terminal() throws Exception {
    try (var running = startHost()) {
      var done = Called.with("fault", "power-off: leader", "for: 5m");
      assertThat(done.error()).isEmpty();
      assertThat(done.exitCode()).isZero();
      assertThat(done.output().lines())
          .hasSize(3)
          .satisfiesExactly(
              line -> assertThat(line).endsWith("  step 1: power-off leader"),
              line -> assertThat(line).endsWith("  power-off of node1 applied (as if)"),
              line -> assertThat(line).endsWith("  power-off of node1 took effect: it looks so"));
      assertThat(running.terminal.toString())
          .contains("power-off of node1 took effect: it looks so");
      assertThat(Called.with("fault", "--list").output())
          .containsPattern("power-off +node1 +as if +\\d+\\.\\d{3} s");
      var healed = Called.with("fault", "--heal");
      assertThat(healed.output()).contains("power-off of node1 healed: as new");
      assertThat(Called.with("fault", "--heal").output()).isEqualTo("no active faults\n");
    }
  }

  @Test
  void an_invalid_step_is_bad_input_with_its_position() throws Exception {
    try (var _ = startHost()) {
      var wrong = Called.with("fault", "kil: leader");
      assertThat(wrong.exitCode()).isEqualTo(ExitCode.BAD_INPUT.number());
      assertThat(wrong.error())
          .isEqualTo("step:1:1: unknown key `kil` in a step; did you mean `kill`?\n");
      assertThat(wrong.output()).isEmpty();
    }
  }

  @Test
  void a_fault_without_observed_effect_is_inconclusive() throws Exception {
    try (var _ = new RunningHost(false, List.of())) {
      var unobserved = Called.with("fault", "power-off: leader");
      assertThat(unobserved.exitCode()).isEqualTo(ExitCode.INCONCLUSIVE.number());
      assertThat(unobserved.output()).contains("power-off of node1 failed: no effect was observed");
    }
  }

  @Test
  void only_one_request_is_allowed() {
    for (String[] arguments :
        List.of(
            new String[] {"fault"},
            new String[] {"fault", "--list", "--heal"},
            new String[] {"fault", "--list", "kill: leader"})) {
      assertThat(Called.with(arguments).exitCode()).isEqualTo(ExitCode.BAD_INPUT.number());
    }
  }

  @Test
  void down_heals_and_ends_the_environment() throws Exception {
    try (var running = startHost()) {
      Called.with("fault", "power-off: leader");
      var down = Called.with("down");
      assertThat(down.exitCode()).isZero();
      assertThat(down.output())
          .matches("faults healed: 1; ordeal-stand-in ended in [0-9.]+ s; all removed\n");
      assertThat(running.environment.closed).isTrue();
      assertThat(running.terminal.toString()).contains("all removed");
    }
    assertThat(Called.with("down").exitCode()).isEqualTo(ExitCode.BAD_INPUT.number());
  }

  @Test
  void down_reports_what_could_not_be_removed() throws Exception {
    try (var _ = new RunningHost(true, List.of("ordeal-stand-in-node1"))) {
      var down = Called.with("down");
      assertThat(down.output()).contains("could not remove: ordeal-stand-in-node1");
      assertThat(down.exitCode()).isEqualTo(ExitCode.COULD_NOT_RUN.number());
    }
  }

  @Test
  void taking_a_spare_fails_if_none_is_kept() throws Exception {
    try (var _ = startHost()) {
      var none = Called.with("down", "--take-spare");
      assertThat(none.exitCode()).isEqualTo(ExitCode.BAD_INPUT.number());
      assertThat(none.error())
          .isEqualTo(
              "ordeal: there is no spare environment; start one with `ordeal up ENVIRONMENT"
                  + " --spare`\n");
    }
  }

  @Test
  void an_environment_that_is_starting_can_only_be_ended() {
    var host =
        new EnvironmentHost(
            world, new PrintWriter(new StringWriter(), true), Optional.empty(), _ -> List.of());
    try (var _ = ControlServer.open(ControlSocketFolder.userDefault(), "three-nodes", host)) {
      var early = Called.with("fault", "--list");
      assertThat(early.exitCode()).isEqualTo(ExitCode.BAD_INPUT.number());
      assertThat(early.error())
          .isEqualTo("ordeal: the environment is still starting; try again when it is up\n");
      host.markEnded();
      assertThat(Called.with("down").output())
          .isEqualTo("the environment did not start; see the output of `ordeal up`\n");
      assertThat(host.isEndRequested()).isTrue();
    }
  }

  @Test
  void up_starts_nothing_for_a_wrong_name_or_file() {
    var name = Called.with("up", "three-node");
    assertThat(name.exitCode()).isEqualTo(ExitCode.BAD_INPUT.number());
    assertThat(name.error())
        .isEqualTo(
            "three-node:1:1: there is no environment `three-node`; did you mean `three-nodes`?\n");
    var file = Called.with("up", "no/such.yaml");
    assertThat(file.exitCode()).isEqualTo(ExitCode.BAD_INPUT.number());
    assertThat(file.error()).isEqualTo("no/such.yaml:1:1: there is no such file; check the path\n");
    assertThat(name.output() + file.output()).isEmpty();
  }
}
