package dev.ordeal.agent.postgres.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.agent.configuration.DynamicReader;
import dev.ordeal.agent.configuration.ReadingLocal;
import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.postgres.Servers;
import dev.ordeal.agent.postgres.local.LocalServer;
import dev.ordeal.world.RealWorld;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ConfigurationReloadTest {
  @TempDir Path folder;
  private ServerComponents parts;
  private ConfigurationReload reload;

  /** Replaces the server by a program that sleeps, and pg_ctl by one that records its signals. */
  @BeforeEach
  void startServer() throws IOException {
    Files.createDirectories(folder.resolve("data/global"));
    Files.createDirectories(folder.resolve("bin"));
    Files.writeString(folder.resolve("data/PG_VERSION"), "17\n");
    Files.writeString(folder.resolve("data/global/pg_control"), "");
    Path program = Files.createSymbolicLink(folder.resolve("postgres"), Path.of("/bin/sleep"));
    var local =
        LocalServer.of(
            RealWorld.of(1), Servers.onSocket(folder, Servers.by("true", false, Map.of())));
    parts = local.parts();
    reload = new ConfigurationReload(parts);
    local.postmaster().run(List.of(program.toString(), "60"));
  }

  @AfterEach
  void endServer() {
    parts.postmaster().pid().flatMap(ProcessHandle::of).ifPresent(ProcessHandle::destroyForcibly);
  }

  private void pgCtlExitsWith(int code) throws IOException {
    Path tool = folder.resolve("bin/pg_ctl");
    Files.writeString(
        tool, "#!/bin/sh\necho \"$2\" >>\"" + folder + "/signals\"\nexit " + code + "\n");
    Files.setPosixFilePermissions(tool, PosixFilePermissions.fromString("rwx------"));
  }

  private List<String> signals() throws IOException {
    return Files.readAllLines(folder.resolve("signals"));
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
    pgCtlExitsWith(1);
    assertThatThrownBy(() -> reload.configure(workMemory("8MB"), false))
        .isInstanceOf(PortFailure.Unavailable.class)
        .hasMessage(
            "could not send SIGHUP to PostgreSQL to reload its configuration; check that the agent"
                + " runs as the owner of the server");
    pgCtlExitsWith(0);
    reload.configure(workMemory("8MB"), false);
    assertThat(signals()).containsExactly("HUP", "HUP");
    reload.configure(workMemory("8MB"), false);
    assertThat(signals()).containsExactly("HUP", "HUP");
  }
}
