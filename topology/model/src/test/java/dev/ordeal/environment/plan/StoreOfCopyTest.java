package dev.ordeal.environment.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.Link;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.names.NodeName;
import dev.ordeal.yaml.Problems;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The ports, gateways and links of the store of a copy. */
class StoreOfCopyTest {
  @TempDir Path folder;

  @Test
  void everything_that_consul_connects_to_has_a_link() {
    EnvironmentPlan plan = Copies.onConsul(folder);

    assertThat(plan.members()).contains(new NodeName("agent"));
    assertThat(LinkList.of(plan))
        .contains(
            new Link("east", "agent", 8500),
            new Link("east", "kv1", 8500),
            new Link("east", "kv1", 8300),
            new Link("agent", "kv2", 8300),
            new Link("agent", "kv2", 8301),
            new Link("kv1", "east", 8301),
            new Link("kv1", "agent", 8301),
            new Link("east", "west", 8301),
            new Link("kv1", "east", ServicePorts.REST),
            new Link("agent", "east", ServicePorts.REST));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ports: {consul: 8500}                     | 2:9: the store is ZooKeeper, which has no port `consul`
          member-ports: {zoo: {etcd: 2379}}         | the member `zoo` cannot have a port `etcd`
          store-gateways: [east]                    | 2:18: the name `east` is a duplicate
          store-gateways: [a, a]                    | 2:21: the name `a` is a duplicate
          store-gateways: clients                   | the name `clients` is a duplicate
          """)
  void a_mistake_gets_one_line(String compose, String expected) {
    var problems = new Problems();

    assertThat(
            Copies.read(
                folder, compose, "kind: zookeeper, members: [zoo]", "route: direct", problems))
        .isEmpty();

    assertThat(problems.inOrder()).singleElement().asString().contains(expected);
  }
}
