package dev.ordeal.containers;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.dockerjava.api.model.Container;
import com.github.dockerjava.api.model.ContainerPort;
import dev.ordeal.containers.engine.ContainerEngine;
import dev.ordeal.environment.plan.EnvironmentPlan;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.testcontainers.DockerClientFactory;

/** No port of a running environment can be reached from outside the machine. */
abstract class ListeningChecks {
  private final EnvironmentPlan plan;

  ListeningChecks(Started started) {
    plan = started.environment.plan();
  }

  @Test
  void nothing_listens_outside_the_networks_of_the_engine_and_loopback() throws Exception {
    List<Container> containers = ofThisRun(plan.name());
    // Every member, the proxy, the links; and the reaper, the only one that publishes a port.
    assertThat(containers)
        .hasSizeGreaterThan(plan.nodes().size() + plan.store().members().size() + 2);
    assertThat(containers).filteredOn(ListeningChecks::isReaper).hasSize(1);
    assertThat(published(containers)).isNotEmpty();
    for (ContainerPort port : published(containers)) {
      assertThat(isLoopback(port.getIp())).as("%s is to be at loopback", port).isTrue();
    }
  }

  private static List<Container> ofThisRun(String environment) {
    return ContainerEngine.connect().client().listContainersCmd().exec().stream()
        .filter(each -> isReaper(each) || isNamed(each, "/ordeal-" + environment + "-"))
        .toList();
  }

  private static boolean isReaper(Container container) {
    return isNamed(container, "/testcontainers-ryuk-" + DockerClientFactory.SESSION_ID);
  }

  private static boolean isNamed(Container container, String beginning) {
    return Arrays.stream(container.getNames()).anyMatch(name -> name.startsWith(beginning));
  }

  /** Exposed ports that are not published have no public number. */
  private static List<ContainerPort> published(List<Container> containers) {
    return containers.stream()
        .flatMap(each -> Stream.of(each.getPorts()))
        .filter(port -> port.getPublicPort() != null)
        .toList();
  }

  private static boolean isLoopback(String address) throws UnknownHostException {
    return InetAddress.getByName(address).isLoopbackAddress();
  }
}
