package dev.ordeal.agent.configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.ordeal.agent.configuration.etcd.EtcdSection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class DcsSectionsTest {
  private static final String CONSUL = "consul: {host: 'consul1:8500'}\n";

  private static List<String> problems(String sections, Map<String, String> environment) {
    var file =
        Optional.of(Local.file(Local.MINIMAL.replaceFirst("etcd3:.*\n( .*\n)*", "") + sections));
    return catchThrowableOfType(
            BadConfiguration.class, () -> ConfigurationReader.read(file, environment))
        .lines();
  }

  @Test
  void two_stores_are_refused_in_one_line() {
    assertThat(problems(CONSUL + "zookeeper: {hosts: ['zk1:2181']}\n", Map.of()))
        .singleElement()
        .asString()
        .endsWith(
            ":1: more than one DCS is configured: consul, zookeeper; keep one of these sections,"
                + " and check the PATRONI_ variables of the others");
  }

  @Test
  void a_second_store_in_the_environment_is_reported_at_its_variable() {
    assertThat(problems(CONSUL, Map.of("PATRONI_ZOOKEEPER_HOSTS", "zk1:2181")))
        .singleElement()
        .asString()
        .startsWith("PATRONI_ZOOKEEPER_HOSTS")
        .contains("more than one DCS is configured: consul, zookeeper");
  }

  @Test
  void beside_another_store_etcd_is_used_with_a_warning() {
    LocalConfiguration both = Local.with(CONSUL);
    String warning = "more than one DCS is configured: etcd3, consul; this agent uses etcd3";

    assertThat(both.dcs()).isEqualTo(Local.minimal().dcs());
    assertThat(ConfigurationReader.warnings(both)).singleElement().asString().startsWith(warning);
    assertThat(ConfigurationReader.warnings(Local.minimal())).isEmpty();
    assertThat(
            ConfigurationCheck.of(Optional.of(Local.file(Local.MINIMAL + CONSUL)), Map.of())
                .problems())
        .anyMatch(line -> line.contains(warning));
  }

  @Test
  void a_section_without_an_address_is_no_second_store() {
    assertThat(Local.of(Local.MINIMAL, Map.of("PATRONI_ZOOKEEPER_USE_SSL", "true")).dcs())
        .isInstanceOf(EtcdSection.class);
  }

  @Test
  void both_sections_of_etcd_are_one_store() {
    assertThat(Local.with("etcd: {host: 'old:2379'}\n").dcs()).isEqualTo(Local.minimal().dcs());
  }
}
