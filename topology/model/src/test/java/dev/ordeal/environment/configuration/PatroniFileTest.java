package dev.ordeal.environment.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.yaml.JsonWriter;
import dev.ordeal.yaml.Problems;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PatroniFileTest {
  private static PatroniFile file(String text) {
    return PatroniYaml.read("f", text, new Problems()).flatMap(PatroniFile::of).orElseThrow();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {etcd3: {hosts: 'a:1, b:1'}}                    | etcd      | a:1 b:1         | 2
          {etcd3: {hosts: ['[::1]:1', '[::2]:1']}}        | etcd      | [::1]:1 [::2]:1 | 2
          {etcd3: {hosts: a}}                             | etcd      | a               | 0
          {etcd3: {hosts: [a, b], use_proxies: on}}       | etcd      | a b             | 0
          {etcd3: {hosts: [a, b], url: 'http://c'}}       | etcd      | http://c        | 0
          {etcd3: {hosts: [a]}, etcd: {hosts: [b]}}       | etcd      | b               | 0
          {etcd3: {hosts: [a]}, consul: {host: b}}        | consul    | b               | 0
          {etcd: {protocol: https}, zookeeper: {hosts: a}} | zookeeper | a               | 0
          {consul: null, zookeeper: {hosts: [a]}}         | zookeeper | a               | 0
          """)
  void the_store_is_the_one_that_patroni_takes(
      String text, String kind, String addresses, int listed) {
    PatroniStore store = file(text).store().orElseThrow();

    assertThat(store.kind()).contains(kind);
    assertThat(store.addresses()).containsExactly(addresses.split(" ", -1));
    assertThat(store.members().orElse(0)).isEqualTo(listed);
  }

  @Test
  void any_store_makes_a_file_local_and_any_dynamic_key_makes_it_patronis() {
    assertThat(file("{zookeeper: {hosts: [a]}, postgresql: {}}").isLocal()).isTrue();
    assertThat(file("failsafe_mode: on").isLocal()).isFalse();
  }

  @Test
  void a_local_value_wins_only_where_patroni_reads_it() {
    PatroniFile file =
        file(
            """
            synchronous_mode: on
            bootstrap:
              dcs:
                pause: 'yes'
                postgresql:
                  use_slots: on
                  use_pg_rewind: on
                  parameters: {max_connections: 50, work_mem: 1MB}
            postgresql:
              use_slots: off
              use_pg_rewind: off
              parameters: {max_connections: 60, work_mem: 2MB}
            """);

    assertThat(file.replication()).isEqualTo("asynchronous");
    assertThat(file.isOn("pause")).isTrue();
    assertThat(file.isOn("postgresql.use_slots")).isTrue();
    assertThat(file.isOn("postgresql.use_pg_rewind")).isFalse();
    assertThat(file.setting("postgresql.parameters.max_connections")).contains("50");
    assertThat(file.setting("postgresql.parameters.work_mem")).contains("2MB");
  }

  @Test
  void times_lose_their_fractions_and_are_unknown_with_a_placeholder() {
    assertThat(file("ttl: 40.5").times()).contains(new PatroniTimes(40, 10, 10));
    assertThat(file("ttl: ${TTL}").times()).isEmpty();
  }

  @Test
  void a_false_tag_counts_only_if_it_overrides_a_priority() {
    String tags = "{nofailover: no, failover_priority: 0, nosync: no, noloadbalance: 'false'}";

    assertThat(JsonWriter.of(file("{name: a, tags: " + tags + "}").tags()))
        .isEqualTo("{\"nofailover\": false, \"failover_priority\": 0, \"noloadbalance\": true}");
  }

  @Test
  void variables_override_a_file_but_not_the_variable_that_replaces_it() {
    String text = "etcd3: {hosts: [a]}";
    var variables = Map.of("PATRONI_ETCD3_HOSTS", "'b:1','c:1'", PatroniFile.VARIABLE, text);

    assertThat(addresses(PatroniFile.ofProcess(List.of(text), variables)))
        .contains(List.of("b:1", "c:1"));
    assertThat(addresses(PatroniFile.ofProcess(List.of(), variables))).contains(List.of("a"));
  }

  private static Optional<List<String>> addresses(PatroniFile file) {
    return file.store().map(PatroniStore::addresses);
  }
}
