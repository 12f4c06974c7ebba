package dev.ordeal.agent.postgres.configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.agent.configuration.DynamicReader;
import dev.ordeal.agent.configuration.ReadingLocal;
import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.Upstream;
import dev.ordeal.agent.postgres.Servers;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ServerConfigurationTest {
  private static final String SYNCHRONOUS_NAMES = "synchronous_standby_names";

  private static final Optional<Upstream> NODE2 =
      Optional.of(new Upstream("node2", "node2.example", 5432, Optional.empty()));

  @TempDir Path folder;
  private ServerConfiguration configuration;

  @BeforeEach
  void makeDataDirectory() throws IOException {
    Files.createDirectories(folder.resolve("data"));
    Files.writeString(folder.resolve("data/PG_VERSION"), "17\n");
    configuration =
        new ServerConfiguration(
            new ConfigurationFiles(Servers.in(folder, Servers.by("true", false, Map.of()))));
  }

  private static DynamicSettings settings(Map<String, Object> dynamic) {
    return DynamicReader.read(dynamic, ReadingLocal.minimal(), false).settings();
  }

  private String main() throws IOException {
    return Files.readString(folder.resolve("data/postgresql.conf"));
  }

  @Test
  void the_agent_sets_synchronous_standbys_only_in_synchronous_mode() {
    configuration.useSynchronousNames("node2");
    assertThat(configuration.wanted()).doesNotContainKey(SYNCHRONOUS_NAMES);
    configuration.use(settings(Map.of("synchronous_mode", true)));
    assertThat(configuration.wanted()).containsEntry(SYNCHRONOUS_NAMES, "node2");
  }

  @Test
  void logical_slots_enable_hot_standby_feedback() {
    var slot = Map.of("type", "logical", "database", "shop", "plugin", "pgoutput");
    configuration.use(settings(Map.of("slots", Map.of("reader", slot))));
    assertThat(configuration.wanted()).containsEntry("hot_standby_feedback", "on");
  }

  @Test
  void without_known_synchronous_standbys_no_commit_waits() {
    configuration.use(settings(Map.of("synchronous_mode", true)));
    assertThat(configuration.wanted()).containsEntry(SYNCHRONOUS_NAMES, "");
  }

  @Test
  void in_strict_mode_a_standby_has_names_from_its_start() throws IOException {
    configuration.use(settings(Map.of("synchronous_mode", true, "synchronous_mode_strict", true)));
    configuration.write(true);
    assertThat(main()).contains(SYNCHRONOUS_NAMES + " = '\"no synchronous standby\"'");
  }

  @Test
  void a_new_agent_reloads_files_that_its_predecessor_may_only_have_written() throws IOException {
    configuration.write(true);

    makeDataDirectory();

    assertThat(configuration.write(true)).isTrue();
  }

  @Test
  void write_returns_whether_a_file_has_changed() throws IOException {
    assertThat(writeAndMarkAsRead(true)).isTrue();
    assertThat(writeAndMarkAsRead(true)).isFalse();
    configuration.streamFrom(NODE2);
    assertThat(writeAndMarkAsRead(true)).isTrue();
    assertThat(main()).contains("node2.example");
    assertThat(writeAndMarkAsRead(false)).isTrue();
    assertThat(main()).doesNotContain("node2.example");
  }

  @Test
  void a_change_stays_pending_until_the_server_reads_it() {
    configuration.write(false);
    assertThat(configuration.write(false)).isTrue();
    configuration.markAsRead();
    assertThat(configuration.write(false)).isFalse();
  }

  @Test
  void a_change_stays_pending_after_a_failed_write() throws IOException {
    writeAndMarkAsRead(true);
    configuration.streamFrom(NODE2);
    Path obstacle = Servers.blockPasswordFile(folder);
    assertThatThrownBy(() -> configuration.write(true)).isInstanceOf(PortFailure.Refused.class);
    assertThat(main()).contains("node2.example");
    Files.delete(obstacle);
    assertThat(configuration.write(true)).isTrue();
  }

  @Test
  void recovery_settings_in_the_auto_conf_are_removed_and_need_a_reload() throws IOException {
    writeAndMarkAsRead(true);
    Path automatic = folder.resolve("data/postgresql.auto.conf");
    Files.writeString(automatic, "primary_conninfo = 'host=elsewhere'\n");
    assertThat(configuration.write(true)).isTrue();
    assertThat(Files.readString(automatic)).doesNotContain("elsewhere");
  }

  @Test
  void alter_system_overrides_the_synchronous_standbys_only_outside_synchronous_mode()
      throws IOException {
    Path automatic = data("postgresql.auto.conf");
    Files.writeString(automatic, "synchronous_standby_names = ''\nwork_mem = '8MB'\n");
    writeAndMarkAsRead(false);
    assertThat(automatic).content().contains(SYNCHRONOUS_NAMES);
    configuration.use(settings(Map.of("synchronous_mode", true)));
    configuration.write(false);
    assertThat(automatic).hasContent("work_mem = '8MB'");
  }

  @Test
  void parameter_names_are_case_insensitive() {
    configuration.use(
        settings(Map.of("postgresql", Map.of("parameters", Map.of("Archive_Command", "cp")))));
    assertThat(configuration.parameter("archive_command")).contains("cp");
  }

  private Path data(String name) {
    return folder.resolve("data").resolve(name);
  }

  @Test
  void the_original_file_is_renamed_and_restored_if_it_is_lost() throws IOException {
    Files.writeString(data("postgresql.conf"), "datestyle = 'iso, dmy'\n");
    writeAndMarkAsRead(false);
    assertThat(data("postgresql.base.conf")).hasContent("datestyle = 'iso, dmy'\n");
    Files.delete(data("postgresql.base.conf"));
    writeAndMarkAsRead(false);
    assertThat(data("postgresql.base.conf")).hasContent("datestyle = 'iso, dmy'\n");
  }

  /** A server does not start with a file that includes itself. */
  @Test
  void the_agents_file_never_replaces_the_original_one() throws IOException {
    writeAndMarkAsRead(false);
    Files.delete(data("postgresql.base.conf"));
    Files.delete(data("postgresql.base.conf.backup"));
    writeAndMarkAsRead(false);
    assertThat(data("postgresql.base.conf")).isEmptyFile();
    Files.copy(
        data("postgresql.conf"), data("postgresql.base.conf"), StandardCopyOption.REPLACE_EXISTING);
    writeAndMarkAsRead(false);
    assertThat(data("postgresql.base.conf")).isEmptyFile();
  }

  @Test
  void missing_host_rules_are_restored() throws IOException {
    Files.writeString(data("pg_hba.conf"), "local all all trust\n");
    writeAndMarkAsRead(false);
    Files.delete(data("pg_hba.conf"));
    writeAndMarkAsRead(false);
    assertThat(data("pg_hba.conf")).hasContent("local all all trust\n");
  }

  @Test
  void files_may_have_comments_in_any_encoding() throws IOException {
    byte[] latin =
        "# f\u00fcr Br\u00fcssel\nwork_mem = '8MB'\n".getBytes(StandardCharsets.ISO_8859_1);
    Files.write(data("postgresql.conf"), latin);
    Files.write(data("postgresql.auto.conf"), latin);
    writeAndMarkAsRead(false);
    assertThat(data("postgresql.base.conf")).hasBinaryContent(latin);
    assertThat(data("postgresql.auto.conf")).hasBinaryContent(latin);
  }

  private boolean writeAndMarkAsRead(boolean replica) {
    boolean changed = configuration.write(replica);
    configuration.markAsRead();
    return changed;
  }
}
