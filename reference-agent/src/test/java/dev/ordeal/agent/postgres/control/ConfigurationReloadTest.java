package dev.ordeal.agent.postgres.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.ordeal.agent.configuration.DynamicReader;
import dev.ordeal.agent.configuration.ReadingLocal;
import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.postgres.Servers;
import dev.ordeal.agent.postgres.local.LocalServer;
import dev.ordeal.agent.postgres.process.ServerProcess;
import dev.ordeal.world.RealWorld;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ConfigurationReloadTest {
  @TempDir Path folder;
  private ServerComponents parts;
  private ConfigurationReload reload;
  private final List<Object> signals = new ArrayList<>();
  private boolean refusesSignals;

  /** Replaces the server by a shell that handles SIGHUP when told to. */
  @BeforeEach
  void startServer() throws IOException {
    Files.createDirectories(folder.resolve("data/global"));

    Files.writeString(folder.resolve("data/PG_VERSION"), "17\n");
    Files.writeString(folder.resolve("data/global/pg_control"), "");
    String server =
        """
        cd "$0"
        until [ -e proceed ]; do sleep 0.02; done
        trap ": >reloaded" HUP
        : >handles-signals
        while [ -e proceed ]; do sleep 0.1; done
        """;
    var local =
        LocalServer.of(
            RealWorld.of(1), Servers.onSocket(folder, Servers.by("true", false, Map.of())));
    ServerComponents real = local.parts();
    parts =
        ServerComponents.of(
            real.world(),
            real.group(),
            "orders",
            real.name(),
            local.installation().settings()::commands,
            new ServerComponents.Ports(
                recordingSignals(real.postmaster()),
                real.directory(),
                real.configuration(),
                real.queries(),
                real.upstream()));
    reload = new ConfigurationReload(parts);
    local
        .postmaster()
        .run(List.of("env", "--default-signal=HUP", "sh", "-c", server, folder.toString()));
  }

  private void installSignalHandlers() throws IOException {
    Files.createFile(folder.resolve("proceed"));
    await().until(() -> Files.exists(folder.resolve("handles-signals")));
  }

  /** The shell must not create a file while its folder is deleted. */
  @AfterEach
  void endServer() {
    Optional<ProcessHandle> shell = parts.postmaster().pid().flatMap(ProcessHandle::of);
    shell.ifPresent(ProcessHandle::destroyForcibly);
    await().until(() -> shell.filter(ProcessHandle::isAlive).isEmpty());
  }

  private ServerProcess recordingSignals(ServerProcess real) {
    return (ServerProcess)
        Proxy.newProxyInstance(
            ServerProcess.class.getClassLoader(),
            new Class<?>[] {ServerProcess.class},
            (_, method, arguments) ->
                method.getName().equals("signal") && signals.add(arguments[0]) && refusesSignals
                    ? false
                    : method.invoke(real, arguments));
  }

  /** The program has no socket in this folder, so the reload reads nothing from a server. */
  private DynamicSettings workMemory(String size) {
    return DynamicReader.read(
            Map.of(
                "postgresql",
                Map.of(
                    "parameters",
                    Map.of("work_mem", size, "unix_socket_directories", folder.toString()))),
            ReadingLocal.minimal(),
            false)
        .settings();
  }

  @Test
  void a_reload_that_failed_is_requested_again_although_no_file_changes() throws IOException {
    installSignalHandlers();
    refusesSignals = true;
    assertThatThrownBy(() -> reload.configure(workMemory("8MB"), false))
        .isInstanceOf(PortFailure.Unavailable.class)
        .hasMessage(
            "could not send SIGHUP to PostgreSQL to reload its configuration; check that the agent"
                + " runs as the owner of the server");
    refusesSignals = false;
    reload.configure(workMemory("8MB"), false);
    assertThat(signals).containsExactly(ServerProcess.Signal.HUP, ServerProcess.Signal.HUP);
    reload.configure(workMemory("8MB"), false);
    assertThat(signals).containsExactly(ServerProcess.Signal.HUP, ServerProcess.Signal.HUP);
  }

  /** The default action of SIGHUP would end the postmaster. */
  @Test
  void a_reload_waits_until_a_starting_server_handles_the_signal() throws IOException {

    reload.configure(workMemory("8MB"), false);
    assertThat(signals).isEmpty();

    installSignalHandlers();
    assertThat(parts.configuration().isPending()).isTrue();
    reload.configure(workMemory("8MB"), false);
    assertThat(signals).containsExactly(ServerProcess.Signal.HUP);
    assertThat(parts.configuration().isPending()).isFalse();
    await().until(() -> Files.exists(folder.resolve("reloaded")));
  }
}
