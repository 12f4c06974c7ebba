package dev.ordeal.agent.configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.ordeal.agent.configuration.etcd.EtcdSection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class DcsSectionsTest {
  private static List<String> problems(String sections, Map<String, String> environment) {
    var file = Optional.of(Local.file(Local.MINIMAL + sections));
    return catchThrowableOfType(
            BadConfiguration.class, () -> ConfigurationReader.read(file, environment))
        .lines();
  }

  @Test
  void two_stores_are_refused_in_one_line() {
    assertThat(problems("zookeeper: {hosts: ['zk1:2181']}\n", Map.of()))
        .singleElement()
        .asString()
        .endsWith(
            ":12:1: more than one DCS is configured: etcd3, zookeeper; keep one of these sections,"
                + " and check the PATRONI_ variables of the others");
  }

  @Test
  void a_second_store_in_the_environment_is_reported_at_its_variable() {
    assertThat(problems("", Map.of("PATRONI_ZOOKEEPER_HOSTS", "zk1:2181")))
        .singleElement()
        .asString()
        .startsWith("PATRONI_ZOOKEEPER_HOSTS")
        .contains("more than one DCS is configured: etcd3, zookeeper");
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
