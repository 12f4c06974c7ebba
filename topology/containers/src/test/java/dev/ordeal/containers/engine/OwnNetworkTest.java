package dev.ordeal.containers.engine;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.InspectNetworkCmd;
import com.github.dockerjava.api.command.ListNetworksCmd;
import com.github.dockerjava.api.command.RemoveNetworkCmd;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.Network;
import dev.ordeal.containers.addresses.Ipv4Range;
import dev.ordeal.containers.addresses.Subnet;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class OwnNetworkTest {
  private static final String ACTIVE = "network ordeal-1 id 42 has active endpoints";

  /** A network that the engine refuses to remove, with these containers connected. */
  private static OwnNetwork refused(
      DockerException refusal, Map<String, Network.ContainerNetworkConfig> connected) {
    Network shown =
        new Network() {
          @Override
          public Map<String, ContainerNetworkConfig> getContainers() {
            return connected;
          }
        };
    RemoveNetworkCmd remove =
        command(
            RemoveNetworkCmd.class,
            () -> {
              throw refusal;
            });
    InspectNetworkCmd inspect = command(InspectNetworkCmd.class, () -> shown);
    DockerClient client =
        (DockerClient)
            Proxy.newProxyInstance(
                OwnNetworkTest.class.getClassLoader(),
                new Class<?>[] {DockerClient.class},
                (_, method, _) ->
                    switch (method.getName()) {
                      case "removeNetworkCmd" -> remove;
                      case "inspectNetworkCmd" -> inspect;
                      default -> throw new UnsupportedOperationException(method.getName());
                    });
    return new OwnNetwork(
        new ContainerEngine(client), "ordeal-1", "42", Subnet.all().getFirst().range());
  }

  /** A command that accepts every option and returns {@code answer}. */
  private static <T> T command(Class<T> type, Supplier<Object> answer) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (self, method, _) -> method.getName().equals("exec") ? answer.get() : self));
  }

  /** A running project of the user's may hold the addresses that its file fixes. */
  @Test
  void a_range_that_another_network_has_is_refused_in_one_line() {
    Network other =
        new Network() {
          @Override
          public Ipam getIpam() {
            return new Ipam().withConfig(new Ipam.Config().withSubnet("172.28.0.0/16"));
          }
        };
    ListNetworksCmd list = command(ListNetworksCmd.class, () -> List.of(other));
    DockerClient client =
        (DockerClient)
            Proxy.newProxyInstance(
                OwnNetworkTest.class.getClassLoader(),
                new Class<?>[] {DockerClient.class},
                (_, _, _) -> list);
    Ipv4Range range = Ipv4Range.parse("172.28.5.0/24");
    assertThatThrownBy(
            () -> OwnNetwork.createInternal(new ContainerEngine(client), "copy", Map.of(), range))
        .hasMessage(
            "the compose file has fixed addresses in 172.28.5.0/24, which overlaps the existing"
                + " network 172.28.0.0/16; remove that network, for example with `docker compose"
                + " down`");
  }

  @Test
  void a_network_that_is_gone_needs_no_removal() {
    assertThatCode(refused(new NotFoundException("gone"), Map.of())::close)
        .doesNotThrowAnyException();
  }

  @Test
  void an_empty_network_whose_endpoints_the_engine_has_miscounted_is_left() {
    assertThatCode(refused(new DockerException(ACTIVE, 403), Map.of())::close)
        .doesNotThrowAnyException();
  }

  @Test
  void a_refusal_for_a_network_with_a_container_is_reported() {
    var connected = Map.of("7", new Network.ContainerNetworkConfig());
    assertThatThrownBy(refused(new DockerException(ACTIVE, 403), connected)::close)
        .hasMessageContaining("active endpoints");
  }

  @Test
  void every_other_refusal_is_reported() {
    assertThatThrownBy(refused(new DockerException("no", 403), Map.of())::close)
        .hasMessageContaining("no");
    assertThatThrownBy(refused(new DockerException(ACTIVE, 500), Map.of())::close)
        .isInstanceOf(DockerException.class);
  }
}
