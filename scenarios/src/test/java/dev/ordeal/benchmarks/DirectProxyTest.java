package dev.ordeal.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.containers.addresses.AddressPlan;
import dev.ordeal.containers.addresses.Subnet;
import dev.ordeal.containers.configuration.HaproxyConfiguration;
import dev.ordeal.containers.configuration.Home;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.EnvironmentReader;
import dev.ordeal.names.NodeName;
import dev.ordeal.yaml.Problems;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DirectProxyTest {
  private final EnvironmentPlan plan =
      EnvironmentReader.read("test", "test.yaml", "nodes: 3", new Problems()).orElseThrow();
  private final AddressPlan addresses =
      new AddressPlan(Subnet.all().getFirst(), plan, Optional.empty());
  private final String usual =
      HaproxyConfiguration.of(
          Home.haproxyTemplate(), plan, plan.route().proxies().getFirst(), addresses.toxiproxy());
  private final String direct = DirectProxy.of(usual, plan, addresses);

  @Test
  void servers_have_the_addresses_of_their_containers() {
    assertThat(usual).contains("server node1 ipv4@node1:5432 check port 8008");
    assertThat(direct)
        .contains("server node1 " + addresses.of(new NodeName("node1")) + ":5432 check port 8008")
        .doesNotContain("node1:", "node2:", "node3:");
  }

  @Test
  void no_port_is_that_of_the_usual_proxy() {
    assertThat(direct)
        .contains("bind 0.0.0.0:" + DirectProxy.primaryPort(), "bind 0.0.0.0:15001")
        .contains("bind 0.0.0.0:17000", "ipv4@0.0.0.0:19999")
        .doesNotContain("0.0.0.0:5", "0.0.0.0:7", "0.0.0.0:9");
  }

  @Test
  void everything_else_is_unchanged() {
    assertThat(direct.lines().count()).isEqualTo(usual.lines().count());
    assertThat(direct.lines().filter(line -> usual.contains(line)).count())
        .isEqualTo(usual.lines().count() - 4 - 6);
  }
}
