package dev.ordeal.agent.main;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.configuration.BadConfiguration;
import dev.ordeal.agent.configuration.KnownParameters;
import dev.ordeal.agent.configuration.LocalConfiguration;
import dev.ordeal.agent.configuration.ReadingLocal;
import dev.ordeal.agent.postgres.process.ServerSettings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NodeSettingsTest {
  private static final Map<String, Object> MISSPELT = parameters(Map.of("work_men", "64MB"));

  private static final String DESCRIBED =
      """
      max_connections	postmaster	Connections	INTEGER	0	1	262143	.
      work_mem	user	Memory	INTEGER	0	64	2147483647	.
      """;
  private static final KnownParameters KNOWN =
      KnownParameters.of("postgres (PostgreSQL) 15.18", DESCRIBED);

  private final KeptLog log = new KeptLog();
  private LocalConfiguration local = ReadingLocal.minimal();
  private final ServerSettings server = Wiring.server(local, local.postgresql());
  private final NodeSettings settings = after(Map.of());

  private NodeSettings after(Map<String, Object> kept) {
    return new NodeSettings(() -> local, () -> KNOWN, () -> Optional.of(kept), server, log);
  }

  private static Map<String, Object> parameters(Object value) {
    return Map.of("postgresql", Map.of("parameters", value));
  }

  @Test
  void an_invalid_value_is_logged_once_and_not_in_every_cycle() {
    assertThat(settings.read(MISSPELT, false).postgresql().parameters())
        .doesNotContainKey("work_men");
    settings.read(MISSPELT, false);
    assertThat(log.messages()).filteredOn(each -> each.contains("work_men")).hasSize(1);
    settings.read(Map.of(), false);
    settings.read(MISSPELT, false);
    assertThat(log.messages()).filteredOn(each -> each.contains("work_men")).hasSize(2);
  }

  @Test
  void an_invalid_value_does_not_change_the_parameters_of_a_running_server() {
    settings.read(parameters(Map.of("work_mem", "8MB")), false);
    for (int cycle = 0; cycle < 3; cycle++) {
      assertThat(
              settings
                  .read(parameters(List.of(Map.of("work_mem", "9MB"))), false)
                  .postgresql()
                  .parameters())
          .containsEntry("work_mem", "8MB");
    }
    assertThat(log.messages())
        .filteredOn(each -> each.startsWith("`postgresql.parameters` is a list"))
        .hasSize(1);
    assertThat(
            settings.read(parameters(Map.of("work_mem", "9MB")), false).postgresql().parameters())
        .containsEntry("work_mem", "9MB");
  }

  @Test
  void what_is_kept_for_the_next_start_can_be_read() {
    Map<String, Object> good = parameters(Map.of("work_mem", "8MB"));
    Map<String, Object> unreadable = parameters(List.of("work_mem"));
    settings.read(good, false);
    settings.read(unreadable, false);
    assertThat(settings.taken(unreadable)).isEqualTo(good);
    assertThat(settings.taken(Map.of("ttl", 5))).isEqualTo(Map.of("ttl", 5));
  }

  @Test
  void a_started_agent_continues_with_the_kept_configuration() {
    assertThat(
            after(parameters(Map.of("work_mem", "8MB")))
                .read(parameters("work_mem"), false)
                .postgresql()
                .parameters())
        .containsEntry("work_mem", "8MB");
  }

  @Test
  void a_rejected_value_is_logged() {
    assertThat(
            settings
                .read(parameters(Map.of("max_connections", 20)), false)
                .postgresql()
                .parameters())
        .containsEntry("max_connections", "100");
    assertThat(log.messages())
        .contains(
            "`postgresql.parameters.max_connections` is `20`; expected 25 or more; using 100");
  }

  @Test
  void commands_and_replica_methods_follow_the_key_config() {
    Map<String, Object> section =
        Map.of(
            "callbacks", Map.of("on_restart", "note"),
            "pre_promote", "fence",
            "before_stop", "drain",
            "create_replica_methods", List.of("restore"),
            "restore", Map.of("command", "pgbackrest"));
    settings.read(Map.of("postgresql", section), false);
    assertThat(server.commands())
        .isEqualTo(
            new ServerSettings.Commands(
                Map.of("on_restart", "note"), Optional.of("fence"), Optional.of("drain")));
    assertThat(server.replicaMethods().inOrder()).containsExactly("restore");
    assertThat(server.replicaMethods().custom()).containsOnlyKeys("restore");
    settings.read(Map.of(), false);
    assertThat(server.commands().callbacks()).isEmpty();
    assertThat(server.replicaMethods().inOrder()).containsExactly("basebackup");
    assertThat(messagesOfSection()).isEmpty();
  }

  /** An unknown method would be run as pg_basebackup. */
  @Test
  void the_methods_of_a_standby_cluster_need_not_be_among_those_for_replicas() {
    settings.read(
        Map.of(
            "standby_cluster", Map.of("host", "far", "create_replica_methods", List.of("restore")),
            "postgresql", Map.of("restore", Map.of("command", "pgbackrest"))),
        false);
    assertThat(server.replicaMethods().custom()).containsOnlyKeys("restore");
    assertThat(server.replicaMethods().inOrder()).containsExactly("basebackup");
  }

  @Test
  void an_invalid_value_does_not_remove_the_fencing_command() {
    settings.read(Map.of("postgresql", Map.of("pre_promote", "fence")), false);
    settings.read(
        Map.of("postgresql", Map.of("pre_promote", List.of("fence"), "pg_ctl_timeout", "never")),
        false);
    assertThat(server.commands().prePromote()).contains("fence");
    assertThat(messagesOfSection()).hasSize(2);
  }

  @Test
  void a_reloaded_file_overrides_the_key_config_and_changes_the_logins() throws BadConfiguration {
    settings.read(Map.of("postgresql", Map.of("callbacks", Map.of("on_stop", "dynamic"))), false);
    local = WiringTest.local("callbacks: {on_stop: file}\nkrbsrvname: orders\npgpass: /run/pgpass");
    settings.reload();
    assertThat(server.commands().callbacks()).isEqualTo(Map.of("on_stop", "file"));
    assertThat(server.logins().replication().connection()).containsEntry("krbsrvname", "orders");
    assertThat(server.logins().pgpass()).hasToString("/run/pgpass");
  }

  @Test
  void a_change_that_needs_a_restart_of_the_agent_is_logged_once() {
    settings.read(Map.of("postgresql", Map.of("database", "app")), false);
    settings.read(Map.of("postgresql", Map.of("database", "app"), "ttl", 40), false);
    assertThat(server.logins().database()).isEqualTo("postgres");
    assertThat(messagesOfSection()).singleElement().asString().contains("not applied: database");
  }

  /** Without those on the default parameters, most of which {@link #KNOWN} lacks. */
  private List<String> messagesOfSection() {
    return log.messages().stream().filter(each -> !each.contains("no such parameter")).toList();
  }

  @ParameterizedTest
  @CsvSource({
    "work_mem, 8MB, 8 megabytes",
    "max_connections, 500, 5",
    "wal_level, logical, logicl"
  })
  void an_invalid_parameter_keeps_its_previous_value_also_after_a_restart(
      String name, String valid, String invalid) {
    var known =
        KnownParameters.of(
            "postgres (PostgreSQL) 15.18",
            DESCRIBED + "wal_level\tpostmaster\tLog\tENUM\treplica\t\t\t.");
    var running = new NodeSettings(() -> local, () -> known, Optional::empty, server, log);
    Map<String, Object> wrong = parameters(Map.of(name, invalid));
    running.read(parameters(Map.of(name, valid)), false);
    assertThat(running.read(wrong, false).postgresql().parameters()).containsEntry(name, valid);
    assertThat(log.messages())
        .anyMatch(each -> each.contains(invalid) && each.endsWith("keeping the previous value"));
    var restarted =
        new NodeSettings(
            () -> local, () -> known, () -> Optional.of(running.taken(wrong)), server, log);
    assertThat(restarted.read(wrong, false).postgresql().parameters()).containsEntry(name, valid);
  }

  @Test
  void an_invalid_parameter_in_a_reloaded_file_keeps_its_previous_value() throws BadConfiguration {
    local = WiringTest.local("parameters: {work_mem: 8MB}");
    settings.read(Map.of(), false);
    local = WiringTest.local("parameters: {Work_Mem: much}");
    settings.reload();
    assertThat(settings.read(Map.of("ttl", 40), false).postgresql().parameters())
        .containsEntry("work_mem", "8MB");
  }
}
