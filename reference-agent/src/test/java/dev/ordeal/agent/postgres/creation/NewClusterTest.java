package dev.ordeal.agent.postgres.creation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.agent.configuration.BootstrapSection;
import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.postgres.Servers;
import dev.ordeal.agent.postgres.configuration.ConfigurationFiles;
import dev.ordeal.agent.postgres.connection.LocalAddress;
import dev.ordeal.agent.postgres.process.ServerSettings;
import dev.ordeal.agent.postgres.storage.DataDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class NewClusterTest {
  @TempDir Path folder;

  @BeforeEach
  void makeDataDirectory() throws IOException {
    Files.createDirectories(data());
    Files.writeString(data("PG_VERSION"), "17\n");
    Files.writeString(data("postgresql.conf"), "work_mem = 4MB\n");
    Files.writeString(
        data("postgresql.auto.conf"), "primary_conninfo = 'host=old'\nwork_mem = '8MB'\n");
  }

  private Path data() {
    return folder.resolve("data");
  }

  private Path data(String name) {
    return data().resolve(name);
  }

  private NewCluster cluster(BootstrapSection bootstrap) {
    ServerSettings settings = Servers.in(folder, bootstrap);
    return new NewCluster(
        settings,
        new DataDirectory(data()),
        new LocalAddress(settings, () -> folder, Optional::empty));
  }

  private void writeForRecovery(BootstrapSection bootstrap) {
    new ConfigurationFiles(Servers.in(folder, bootstrap))
        .writeForRecovery(
            DynamicSettings.DEFAULTS, bootstrap.custom().orElseThrow(), Optional.empty());
  }

  @Test
  void a_custom_method_gets_the_cluster_name_and_the_data_directory() throws IOException {
    Path arguments = folder.resolve("told");
    String script = "sh -c 'echo \"$0 $@\" > " + arguments + "; echo local all all peer > %s'";
    cluster(
            Servers.by(
                script.formatted(data("pg_hba.conf")), false, Map.of(), "host all all all md5"))
        .create();
    assertThat(Files.readString(arguments))
        .isEqualTo("--stanza=main --scope=orders --datadir=" + data() + "\n");
    assertThat(data("pg_hba.conf")).hasContent("local all all peer\n\nhost all all all md5");
  }

  @Test
  void the_agents_superuser_takes_precedence_over_initdb_options() throws IOException {
    Path arguments = folder.resolve("told");
    Path initdb = Files.createDirectories(folder.resolve("bin")).resolve("mkdb");
    Files.writeString(initdb, "#!/bin/sh\necho \"$@\" >" + arguments + "\n");
    Files.setPosixFilePermissions(initdb, PosixFilePermissions.fromString("rwx------"));
    var options = List.of("--encoding=UTF8", "--username=another");
    cluster(
            new BootstrapSection(
                Map.of(), options, Optional.empty(), List.of(), Optional.empty(), false))
        .create();
    assertThat(Files.readString(arguments))
        .contains("--encoding=UTF8 --username=another --username=postgres --pwfile=");
  }

  @Test
  void a_failed_method_reports_its_error() {
    assertThatThrownBy(() ->
            cluster(Servers.by("sh -c 'echo error: no such backup; exit 3'", false, Map.of()))
                .create())
        .isInstanceOf(PortFailure.Refused.class)
        .hasMessageContaining("no such backup");
  }

  @Test
  void recovery_parameters_of_the_method_replace_those_of_the_backup() throws IOException {
    Files.createFile(data("standby.signal"));
    writeForRecovery(
        Servers.by("true", false, Map.of("restore_command", "cp %f %p", "standby_mode", "off")));
    assertThat(data("standby.signal")).doesNotExist();
    assertThat(data("recovery.signal")).exists();
    assertThat(data("postgresql.auto.conf")).hasContent("work_mem = '8MB'");
    assertThat(Files.readString(data("postgresql.conf")))
        .contains("restore_command = 'cp %f %p'", "recovery_target_action = 'promote'")
        .doesNotContain("standby_mode");
  }

  @Test
  void without_recovery_parameters_the_server_starts_as_a_primary() throws IOException {
    Files.createFile(data("recovery.signal"));
    writeForRecovery(Servers.by("true", false, Map.of()));
    assertThat(data("recovery.signal")).doesNotExist();
    assertThat(Files.readString(data("postgresql.conf"))).doesNotContain("recovery_target");
  }

  @Test
  void keep_existing_recovery_conf_preserves_the_methods_recovery_settings() throws IOException {
    Files.createFile(data("recovery.signal"));
    writeForRecovery(Servers.by("true", true, Map.of()));
    assertThat(data("recovery.signal")).exists();
    assertThat(Files.readString(data("postgresql.auto.conf"))).contains("host=old");
    assertThat(Files.readString(data("postgresql.conf")))
        .contains("recovery_target_action = 'promote'");
  }

  @Test
  void keep_existing_recovery_conf_does_not_drop_the_configured_target() throws IOException {
    writeForRecovery(Servers.by("true", true, Map.of("recovery_target_name", "good")));
    assertThat(data("postgresql.conf")).content().contains("recovery_target_name = 'good'");
    assertThat(data("postgresql.auto.conf")).content().contains("host=old");
    assertThat(data("recovery.signal")).exists();
  }

  @Test
  void only_a_rejected_login_requires_a_new_password() {
    assertThat(NewCluster.isLoginRejected(new SQLException("", "28P01"))).isTrue();
    assertThat(NewCluster.isLoginRejected(new SQLException("", "28000"))).isTrue();
    assertThat(NewCluster.isLoginRejected(new SQLException("", "57P03"))).isFalse();
    assertThat(NewCluster.isLoginRejected(new SQLException("no state"))).isFalse();
  }
}
