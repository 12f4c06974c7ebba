package dev.ordeal.agent.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfigurationCheckTest {
  private static List<String> problems(String yaml) {
    return ConfigurationCheck.of(Optional.empty(), Local.variable(yaml)).problems();
  }

  @Test
  void a_good_configuration_has_none() {
    assertThat(problems(Local.MINIMAL)).isEmpty();
    assertThat(
            problems(
                Local.MINIMAL
                    + """
                    create_replica_methods: [pgbackrest, basebackup]
                    pgbackrest: {command: x, anything: y}
                    parameters: {work_mem: 8MB}
                    callbacks: {on_start: x}
                    """
                        .indent(2)
                    + """
                    bootstrap:
                      method: restore
                      restore: {command: x, anything: y}
                      dcs: {ttl: 5, loop_wait: 1, retry_timeout: 2, slots: {a: {type: physical}}}
                    tags: {zone: a}
                    log: {format: '%(asctime)s %(threadName)s %(message)s'}
                    raft: {self_addr: a}
                    """))
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "scpoe: a | 12:1: unknown key `scpoe`; did you mean `scope`?",
        "log: {levle: INFO} | 12:7: unknown key `log.levle`; did you mean `level`?",
        "bootstrap: {dcs: {tll: 5}} | 12:19: unknown key `bootstrap.dcs.tll`; did you mean `ttl`?",
        "watchdog: {driver: ipmi} | 12:20: `watchdog.driver` is `ipmi`;"
            + " expected one of default, testing",
        "bootstrap: {users: {a: {}}} | 12:13: `bootstrap.users` is not supported;"
            + " create users with a `post_bootstrap` command",
        "log: {format: '%(mesage)s'} | 12:15: unknown log record attribute `mesage`;"
            + " did you mean `message`?",
        "log: {type: json, format: [message, {levelnam: l}]} | 12:37:"
            + " unknown log record attribute `levelnam`; did you mean `levelname`?",
        "tags: {nofailover: true, failover_priority: 1} | 12:1: Conflicting configuration between"
            + " nofailover: True and failover_priority: 1. Defaulting to nofailover: True",
        "bootstrap: {dcs: {ttl: soon}} | 12:13: `ttl` is `soon`; expected a number of seconds;"
            + " using the default",
        "bootstrap: {dcs: {ttl: 1, loop_wait: 1, retry_timeout: 0.5}} | 12:13:"
            + " `ttl` is 1, which is below the minimum; using 2",
        "ctl: {insecure: perhaps} | 12:17: `ctl.insecure` is `perhaps`; expected `on` or `off`"
      })
  void each_mistake_is_one_located_line(String line, String problem) {
    assertThat(problems(Local.MINIMAL + line)).containsExactly("PATRONI_CONFIGURATION:" + problem);
  }

  @Test
  void a_watchdog_that_would_never_be_fed_in_time_is_a_mistake() {
    String times = "bootstrap: {dcs: {ttl: 5, loop_wait: 1, retry_timeout: 1}}\n";
    assertThat(problems(Local.MINIMAL + times)).isEmpty();
    assertThat(problems(Local.MINIMAL + times + "watchdog: {mode: required}"))
        .containsExactly(
            "PATRONI_CONFIGURATION:13:1: the watchdog cannot be used:"
                + " safety_margin (5 s) leaves less than 1 s of ttl (5 s); lower safety_margin");
  }

  @Test
  void keys_of_a_deployment_tool_are_only_warnings() {
    String yaml = Local.MINIMAL + "bootstrap: {dcs: {pg_shard: shop}}\nlog: {dateformat: ''}";
    assertThat(problems(yaml)).isEmpty();
    assertThat(ConfigurationCheck.of(Optional.empty(), Local.variable(yaml)).warnings())
        .singleElement()
        .asString()
        .endsWith("warning: unknown key `bootstrap.dcs.pg_shard` is ignored");
  }

  @Test
  void bin_dir_must_contain_the_programs() {
    assertThat(problems(Local.MINIMAL + "  bin_dir: /bin\n  bin_name: {pg_ctl: sh, initdb: nodb}"))
        .singleElement()
        .asString()
        .contains("`postgresql.bin_dir` does not contain nodb");
  }

  @Test
  void nested_keys_are_checked() {
    assertThat(problems(Local.MINIMAL.replace("password: hidden", "pasword: hidden")))
        .containsExactly(
            "PATRONI_CONFIGURATION:11:41: unknown key"
                + " `postgresql.authentication.replication.pasword`; did you mean `password`?");
  }

  @ParameterizedTest
  @CsvSource({"localhost", "127.0.0.1", "0.0.0.0", "'[::1]'"})
  void other_members_must_reach_this_node_by_its_address(String host) {
    assertThat(
            problems(
                Local.MINIMAL.replace(
                    "  connect_address: node1:5432", "  connect_address: '" + host + ":5432'")))
        .containsExactly(
            "PATRONI_CONFIGURATION:7:20: `postgresql.connect_address` is `"
                + host
                + ":5432`; use an address at which other members can reach this node");
  }

  @Test
  void all_problems_are_reported_in_the_order_of_the_file() {
    assertThat(problems("name: a\nlogg: {}\nlog: {level: LOUD}\n"))
        .hasSizeGreaterThan(5)
        .last()
        .asString()
        .contains("log.level");
  }

  @Test
  void a_variable_that_spells_a_value_wrongly_is_named() {
    assertThat(
            ConfigurationCheck.of(
                    Optional.of(Local.file(Local.MINIMAL)), Map.of("PATRONI_LOG_LEVEL", "LOUD"))
                .problems())
        .singleElement()
        .asString()
        .startsWith("PATRONI_LOG_LEVEL:1:1: `log.level` is `LOUD`");
  }

  @Test
  void text_that_is_no_yaml_is_one_problem() {
    assertThat(problems("a: [b")).hasSize(1);
  }

  @Test
  void file_and_environment_print_as_one() throws BadConfiguration {
    assertThat(
            ConfigurationCheck.merged(
                Optional.of(Local.file("scope: a\nlog: {level: INFO}")),
                Map.of("PATRONI_NAME", "b")))
        .isEqualTo("scope: a\nlog:\n  level: INFO\nname: b\n");
  }
}
