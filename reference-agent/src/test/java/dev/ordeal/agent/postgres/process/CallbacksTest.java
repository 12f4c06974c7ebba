package dev.ordeal.agent.postgres.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.ordeal.agent.configuration.BootstrapSection;
import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.policy.model.MemberRole;
import dev.ordeal.agent.policy.model.StopMode;
import dev.ordeal.agent.postgres.PostgresServer;
import dev.ordeal.agent.postgres.Servers;
import dev.ordeal.world.RealWorld;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CallbacksTest {
  private static final Duration LIMIT = Duration.ofSeconds(20);

  @TempDir Path folder;
  private ServerSettings settings;
  private Callbacks callbacks;

  @BeforeEach
  void start() throws IOException {
    Files.createFile(folder.resolve("called"));
    settings = Servers.in(folder, BootstrapSection.NONE);
    callbacks = new Callbacks(settings.scope(), settings::commands);
  }

  /** A command that records its arguments after {@code first}. */
  private String noting(String first) {
    return "sh -c '" + first + "; echo \"$*\" >>" + folder.resolve("called") + "' -";
  }

  private void configure(Map<String, String> commands) {
    settings.use(
        new ServerSettings(
            settings.scope(),
            settings.name(),
            settings.dataDirectory(),
            settings.programs(),
            settings.configuration(),
            settings.address(),
            settings.logins(),
            settings.replicaMethods(),
            new ServerSettings.Commands(commands, Optional.empty(), Optional.empty()),
            settings.bootstrap()));
  }

  private List<String> called(int count) {
    return await("the callbacks")
        .atMost(LIMIT)
        .pollInterval(Duration.ofMillis(10))
        .until(() -> Files.readAllLines(folder.resolve("called")), lines -> lines.size() >= count);
  }

  @Test
  void a_restart_runs_on_restart_as_configured_by_then() throws Exception {
    configure(Map.of("on_stop", noting(":"), "on_start", noting(":"), "on_restart", noting(":")));
    callbacks.asRestart(() -> {
      callbacks.run("on_stop", MemberRole.REPLICA);
      callbacks.run("on_start", MemberRole.REPLICA);
    });
    assertThat(called(1)).containsExactly("on_restart replica orders");
    callbacks.run("on_start", MemberRole.PRIMARY);
    assertThat(called(2)).endsWith("on_start primary orders");
  }

  @Test
  void a_restart_that_leaves_the_server_down_runs_on_stop() throws Exception {
    configure(Map.of("on_stop", noting(":"), "on_restart", noting(":")));
    assertThatThrownBy(() ->
            callbacks.asRestart(() -> {
              callbacks.run("on_stop", MemberRole.PRIMARY);
              throw new PortFailure.Refused("leadership was lost meanwhile");
            }))
        .isInstanceOf(PortFailure.Refused.class);
    assertThat(called(1)).containsExactly("on_stop primary orders");
  }

  @Test
  void on_stop_finishes_although_a_demotion_follows() throws Exception {
    String awaitOther =
        "for i in $(seq 400); do test -s "
            + folder.resolve("called")
            + " && break; sleep 0.05; done";
    configure(Map.of("on_stop", noting(awaitOther), "on_role_change", noting(":")));
    callbacks.run("on_stop", MemberRole.PRIMARY);
    callbacks.run("on_role_change", MemberRole.DEMOTED);
    assertThat(called(2))
        .containsExactly("on_role_change demoted orders", "on_stop primary orders");
  }

  /** The server is a program that sleeps. */
  @Test
  void stopping_a_running_server_runs_on_stop() throws Exception {
    configure(Map.of("on_stop", noting(":")));

    Path data = Files.createDirectories(settings.dataDirectory());
    Path program = Files.createSymbolicLink(folder.resolve("postgres"), Path.of("/bin/sleep"));
    Process process = new ProcessBuilder(program.toString(), "60").directory(data.toFile()).start();
    Files.writeString(data.resolve("postmaster.pid"), process.pid() + "\n" + data + "\n");
    try (var server = new PostgresServer(RealWorld.of(1), settings)) {
      assertThat(server.process()).contains(process.pid());
      server.stop(StopMode.IMMEDIATE, Duration.ZERO);
      assertThat(called(1)).containsExactly("on_stop primary orders");
    } finally {
      process.destroyForcibly();
    }
  }
}
