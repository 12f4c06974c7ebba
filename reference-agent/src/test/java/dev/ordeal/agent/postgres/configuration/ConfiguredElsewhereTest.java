package dev.ordeal.agent.postgres.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.configuration.DynamicReader;
import dev.ordeal.agent.configuration.ReadingLocal;
import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.Upstream;
import dev.ordeal.agent.postgres.Servers;
import dev.ordeal.agent.postgres.process.ServerSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a configuration outside the data directory, as on Debian. */
final class ConfiguredElsewhereTest {
  @TempDir Path folder;
  private Path configurationFolder;
  private ServerConfiguration configuration;

  @BeforeEach
  void makeFolders() throws IOException {
    configurationFolder = Files.createDirectories(folder.resolve("etc"));
    Files.createDirectories(folder.resolve("data"));
    Files.writeString(data("PG_VERSION"), "15\n");
    configuration = including(Optional.empty());
  }

  private ServerConfiguration including(Optional<String> custom) {
    return new ServerConfiguration(
        new ConfigurationFiles(
            Servers.in(
                folder,
                Servers.by("true", false, Map.of()),
                configurationFolder.resolve("main.conf"),
                custom)));
  }

  private Path data(String name) {
    return folder.resolve("data").resolve(name);
  }

  @Test
  void files_are_written_to_the_configuration_folder_and_the_original_ones_stay_in_use()
      throws IOException {
    Files.writeString(configurationFolder.resolve("main.conf"), "include_dir = 'conf.d'\n");
    Files.writeString(configurationFolder.resolve("pg_hba.conf"), "local all all peer\n");
    configuration.write(false);
    assertThat(configurationFolder.resolve("main.base.conf"))
        .hasContent("include_dir = 'conf.d'\n");
    assertThat(Files.readString(configurationFolder.resolve("main.conf")))
        .contains(
            "include 'main.base.conf'",
            "hba_file = '" + configurationFolder.resolve("pg_hba.conf"));
    assertThat(configurationFolder.resolve("pg_hba.conf")).hasContent("local all all peer\n");
    assertThat(configuration.commandLine(Optional.empty()))
        .first()
        .isEqualTo("--config_file=" + configurationFolder.resolve("main.conf"));
    assertThat(data("postgresql.conf")).doesNotExist();
  }

  @Test
  void dynamic_access_rules_are_written_to_the_configuration_folder() throws IOException {
    configuration.use(hostRules("host all all all md5"));
    configuration.write(false);
    assertThat(configurationFolder.resolve("pg_hba.conf"))
        .content()
        .contains("host all all all md5");
    assertThat(data("pg_hba.conf")).doesNotExist();
  }

  private static DynamicSettings hostRules(String line) {
    return DynamicReader.of(
        Map.of("postgresql", Map.of("pg_hba", List.of(line))), ReadingLocal.minimal());
  }

  /** initdb writes only to the data directory. */
  @Test
  void a_new_cluster_starts_with_the_files_of_initdb() throws IOException {
    Files.writeString(data("postgresql.conf"), "datestyle = 'iso, dmy'\n");
    Files.writeString(data("pg_hba.conf"), "local all all trust\n");
    configuration.write(false);
    assertThat(configurationFolder.resolve("main.base.conf"))
        .hasContent("datestyle = 'iso, dmy'\n");
    assertThat(configurationFolder.resolve("pg_hba.conf")).hasContent("local all all trust\n");
  }

  /** pg_basebackup copies only the leader's data directory. */
  @Test
  void a_copied_cluster_starts_with_the_leaders_files() throws IOException {
    Files.writeString(data("main.base.conf.backup"), "datestyle = 'iso, dmy'\n");
    Files.writeString(data("pg_hba.conf.backup"), "local all all trust\n");
    configuration.write(true);
    assertThat(configurationFolder.resolve("main.base.conf"))
        .hasContent("datestyle = 'iso, dmy'\n");
    assertThat(configurationFolder.resolve("pg_hba.conf")).hasContent("local all all trust\n");
  }

  /** On Debian, psql reads the port from this file as any user. */
  @Test
  void other_users_can_read_the_main_file_but_not_the_access_rules() throws IOException {
    configuration.use(hostRules("host all all all md5"));
    configuration.write(false);
    assertThat(permissions("main.conf")).isEqualTo("rw-r--r--");
    assertThat(permissions("pg_hba.conf")).isEqualTo("rw-r-----");
  }

  private String permissions(String name) throws IOException {
    return PosixFilePermissions.toString(
        Files.getPosixFilePermissions(configurationFolder.resolve(name)));
  }

  @Test
  void pg_rewind_gets_the_path_of_the_configuration_or_an_empty_file() throws IOException {
    assertThat(configuration.forRewind())
        .containsExactly("--config-file=" + configurationFolder.resolve("main.conf"));
    assertThat(data("postgresql.conf")).doesNotExist();
    Files.writeString(data("PG_VERSION"), "14\n");
    assertThat(configuration.forRewind()).isEmpty();
    assertThat(data("postgresql.conf")).isEmptyFile();
  }

  @Test
  void a_custom_file_is_included_unless_it_is_the_agents_own() throws IOException {
    including(Optional.of("mine.conf")).write(false);
    assertThat(configurationFolder.resolve("main.conf")).content().contains("include 'mine.conf'");
    Files.writeString(configurationFolder.resolve("main.conf"), "work_mem = '8MB'\n");
    including(Optional.of(configurationFolder.resolve("main.conf").toString())).write(false);
    assertThat(configurationFolder.resolve("main.conf"))
        .content()
        .contains("include 'main.base.conf'");
    assertThat(configurationFolder.resolve("main.base.conf")).hasContent("work_mem = '8MB'\n");
  }

  @Test
  void a_program_may_have_another_name() {
    ServerSettings settings = Servers.in(folder, Servers.by("true", false, Map.of()));
    assertThat(settings.command("postgres"))
        .containsExactly(folder.resolve("bin/postgres").toString());
    assertThat(settings.command("initdb")).containsExactly(folder.resolve("bin/mkdb").toString());
  }

  /** A primary's WAL senders and workers also serve logical replication. */
  @Test
  void a_primary_keeps_the_replication_timeouts_of_postgresql() throws IOException {
    Files.writeString(configurationFolder.resolve("main.conf"), "");
    configuration.write(false);
    assertThat(configurationFolder.resolve("main.conf"))
        .content()
        .doesNotContain(
            "wal_sender_timeout", "wal_receiver_timeout", "wal_retrieve_retry_interval");
  }

  @Test
  void a_standby_shortens_the_timeouts_of_its_own_connection_unless_they_are_configured()
      throws IOException {
    Files.writeString(
        configurationFolder.resolve("main.conf"),
        "#wal_sender_timeout = 60s\ninclude_dir 'conf.d'\n");
    Path more = Files.createDirectory(configurationFolder.resolve("conf.d")).resolve("a.conf");
    assertThat(ofStandby())
        .contains("wal_receiver_timeout = '10s'", " options=-cwal_sender_timeout=12s");
    for (Path file : List.of(more, data("postgresql.auto.conf"))) {
      Files.writeString(file, " WAL_sender_timeout = 5min\n");
      assertThat(ofStandby()).doesNotContain("wal_sender_timeout");
      Files.delete(file);
    }
  }

  /** PostgreSQL reports "contains errors" at each reload after such a line has been removed. */
  @Test
  void a_standby_sets_a_recovery_target_only_to_override_one() throws IOException {
    Files.writeString(
        configurationFolder.resolve("main.conf"),
        "#recovery_target = ''\ninclude_if_exists 'restore.conf'\n");
    assertThat(ofStandby()).doesNotContain("recovery_target");
    Files.writeString(
        configurationFolder.resolve("restore.conf"),
        "recovery_target_time = '2026-01-01'\nrecovery_target_timeline = 3\n");
    assertThat(ofStandby())
        .contains("recovery_target_time = ''", "recovery_target_timeline = 'latest'")
        .doesNotContain("recovery_target_xid");
  }

  private String ofStandby() throws IOException {
    Path main = configurationFolder.resolve("main.conf");
    new ConfigurationFiles(
            Servers.in(folder, Servers.by("true", false, Map.of()), main, Optional.empty()))
        .write(
            DynamicSettings.DEFAULTS,
            true,
            Optional.of(new Upstream("node2", "node2", 5432, Optional.empty())),
            Optional.empty());
    return Files.readString(main);
  }
}
