package dev.ordeal.agent.postgres.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.ordeal.agent.configuration.DynamicReader;
import dev.ordeal.agent.configuration.ReadingLocal;
import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.agent.postgres.Servers;
import dev.ordeal.agent.postgres.local.LocalServer;
import dev.ordeal.world.RealWorld;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ServerStartTest {
  private static final Duration HOUR = Duration.ofHours(1);

  @TempDir Path folder;
  private ServerComponents parts;
  private ServerStart serverStart;

  /** Replaces PostgreSQL by a program that ends at once, and uses only temporary folders. */
  @BeforeEach
  void makeServer() throws IOException {
    Files.createDirectories(folder.resolve("data"));
    Files.createDirectories(folder.resolve("bin"));
    Files.createSymbolicLink(folder.resolve("bin/postgres"), Path.of("/bin/false"));
    parts =
        LocalServer.of(RealWorld.of(1), Servers.in(folder, Servers.by("true", false, Map.of())))
            .parts();
    parts.configuration().use(socketsIn(folder));
    serverStart = new ServerStart(parts, new ConfigurationReload(parts));
  }

  private static DynamicSettings socketsIn(Path folder) {
    return with(Map.of("unix_socket_directories", folder.toString()));
  }

  private DynamicSettings with(String parameter, String value) {
    return with(Map.of("unix_socket_directories", folder.toString(), parameter, value));
  }

  private static DynamicSettings with(Map<String, String> parameters) {
    return DynamicReader.read(
            Map.of("postgresql", Map.of("parameters", parameters)), ReadingLocal.minimal(), false)
        .settings();
  }

  @Test
  void a_server_that_ends_during_startup_stays_in_the_failed_state() {
    assertThatThrownBy(() -> serverStart.asPrimary(HOUR, () -> true))
        .isInstanceOf(PortFailure.Refused.class)
        .hasMessage("PostgreSQL exited during startup; see the PostgreSQL log");
    assertThat(new ServerInspection(parts).inspect().state()).isEqualTo(ServerState.START_FAILED);
  }

  /** As under Patroni, whose postgresql.conf includes the file in any case. */
  @Test
  void a_missing_custom_conf_is_named_when_the_server_does_not_start() throws IOException {
    Path main = folder.resolve("data/postgresql.conf");
    ServerComponents including =
        LocalServer.of(
                RealWorld.of(1),
                Servers.in(
                    folder, Servers.by("true", false, Map.of()), main, Optional.of("mine.conf")))
            .parts();
    including.configuration().use(socketsIn(folder));
    ServerStart start = new ServerStart(including, new ConfigurationReload(including));
    assertThatThrownBy(() -> start.asPrimary(HOUR, () -> true))
        .hasMessage(
            "PostgreSQL exited during startup: custom_conf file "
                + folder.resolve("data/mine.conf")
                + " does not exist");
    Files.createFile(folder.resolve("data/mine.conf"));
    assertThatThrownBy(() -> start.asPrimary(HOUR, () -> true))
        .hasMessage("PostgreSQL exited during startup; see the PostgreSQL log");
  }

  /** Only the server can validate values such as time zones. */
  @Test
  void a_rejected_value_is_omitted_until_another_one_is_configured() throws IOException {
    program(
        """
        #!/bin/sh
        if grep -q Mars "$2/postgresql.conf"; then
          echo 'LOG:  invalid value for parameter "TimeZone": "Mars"'
          echo 'FATAL:  configuration file "postgresql.conf" contains errors'
          exit 1
        fi
        printf '%s\\n' $$ "$2" 0 5432 "" "" "" ready >"$2/postmaster.pid"
        ln -s /bin/sleep "$2/postgres"
        cd "$2" && exec ./postgres 60
        """);
    parts.configuration().use(with("timezone", "Mars"));
    serverStart.asPrimary(HOUR, () -> true);
    try {
      assertThat(main()).doesNotContain("timezone").contains("unix_socket_directories");
      parts.configuration().write(false);
      assertThat(main()).doesNotContain("timezone");
      parts.configuration().use(with("timezone", "UTC"));
      parts.configuration().write(false);
      assertThat(main()).contains("timezone = 'UTC'");
    } finally {
      parts.postmaster().killAll();
    }
  }

  /** The leader key may have been released while the launch waited for a disk. */
  @Test
  void a_primary_is_killed_if_its_node_has_lost_the_key_during_the_launch() throws IOException {
    program("#!/bin/sh\nexec sleep 60\n");
    try {
      assertThatThrownBy(() ->
              serverStart.asPrimary(Duration.ofSeconds(2), () -> !parts.postmaster().isAlive()))
          .hasMessageContaining("lost the leader key");
      await().until(() -> !parts.postmaster().isAlive());
    } finally {
      parts.postmaster().killAll();
    }
  }

  private void program(String text) throws IOException {
    Path postgres = folder.resolve("bin/postgres");
    Files.delete(postgres);
    Files.writeString(postgres, text);
    Files.setPosixFilePermissions(postgres, PosixFilePermissions.fromString("rwx------"));
  }

  private String main() throws IOException {
    return Files.readString(folder.resolve("data/postgresql.conf"));
  }

  @Test
  void stale_files_of_a_dead_server_are_removed_before_a_start() throws IOException {
    Path processFile = folder.resolve("data/postmaster.pid");
    Path socketLock = folder.resolve(".s.PGSQL.5432.lock");
    Files.writeString(processFile, "2147483647\n");
    Files.writeString(socketLock, "2147483647\n");
    Files.createFile(folder.resolve("data/standby.signal"));
    assertThatThrownBy(() -> serverStart.asPrimary(HOUR, () -> true))
        .isInstanceOf(PortFailure.class);
    assertThat(processFile).doesNotExist();
    assertThat(socketLock).doesNotExist();
    assertThat(folder.resolve("data/standby.signal")).doesNotExist();
    assertThat(folder.resolve("data/postgresql.conf")).exists();
  }

  /** PostgreSQL refuses to start while these processes exist, and they may still write. */
  @Test
  void a_backend_that_outlived_its_server_is_killed_before_a_start() throws Exception {
    Process backend = inDataDirectory("postgres");
    Process other = inDataDirectory("pg_basebackup");
    try {
      assertThatThrownBy(() -> serverStart.asPrimary(HOUR, () -> true))
          .isInstanceOf(PortFailure.class);
      assertThat(backend.waitFor(5, TimeUnit.SECONDS)).isTrue();
      assertThat(other.isAlive()).isTrue();
    } finally {
      backend.destroyForcibly();
      other.destroyForcibly();
    }
  }

  private Process inDataDirectory(String program) throws IOException {
    Path name = folder.resolve(program);
    Files.createSymbolicLink(name, Path.of("/bin/sleep"));
    return new ProcessBuilder(name.toString(), "60")
        .directory(folder.resolve("data").toFile())
        .start();
  }
}
