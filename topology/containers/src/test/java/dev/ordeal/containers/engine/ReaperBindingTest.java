package dev.ordeal.containers.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.abort;

import com.github.dockerjava.api.model.ExposedPort;
import com.github.dockerjava.api.model.PortBinding;
import com.github.dockerjava.api.model.Ports;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReaperBindingTest {
  private static final URI SOCKET = URI.create("unix:///var/run/docker.sock");
  private static final ExposedPort PORT = ExposedPort.tcp(8080);
  private static final Ports UNBOUND = new Ports(new PortBinding(Ports.Binding.empty(), PORT));
  private static final int LIMIT_MILLIS = 30_000;

  @Test
  void the_port_is_published_where_testcontainers_connects() {
    assertThat(ReaperBinding.address(SOCKET, "localhost")).contains("127.0.0.1");
    assertThat(ReaperBinding.address(SOCKET, "198.18.0.1")).contains("198.18.0.1");
  }

  @Test
  void on_the_network_of_the_engine_only_loopback_is_published_and_the_reaper_is_called_directly()
      throws IOException {
    // Stands for the gateway of the engine's bridge.
    InetAddress gateway =
        NetworkInterface.networkInterfaces()
            .flatMap(NetworkInterface::inetAddresses)
            .filter(address -> address instanceof Inet4Address && !address.isLoopbackAddress())
            .findFirst()
            .orElseGet(() -> abort("this machine has only loopback"));
    try (var reaper = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
      reaper.setSoTimeout(LIMIT_MILLIS);
      List<PortBinding> bindings =
          ReaperBinding.bindings(
              gateway.getHostAddress(),
              UNBOUND,
              () -> (InetSocketAddress) reaper.getLocalSocketAddress());
      assertThat(bindings)
          .extracting(each -> each.getBinding().getHostIp())
          .containsExactly("127.0.0.1");
      int port = Integer.parseInt(bindings.getFirst().getBinding().getHostPortSpec());
      try (var client = new Socket(gateway, port);
          Socket served = reaper.accept()) {
        client.setSoTimeout(LIMIT_MILLIS);
        served.setSoTimeout(LIMIT_MILLIS);
        client.getOutputStream().write('?');
        assertThat(served.getInputStream().read()).isEqualTo('?');
        served.getOutputStream().write('!');
        assertThat(client.getInputStream().read()).isEqualTo('!');
        // The end of the connection is what makes the reaper remove a run.
        client.shutdownOutput();
        assertThat(served.getInputStream().read()).isEqualTo(-1);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"127.0.0.1", "198.19.254.254"})
  void loopback_and_the_gateway_of_another_network_are_published(String address) {
    assertThat(ReaperBinding.bindings(address, UNBOUND, () -> fail("no relay is needed")))
        .containsExactly(new PortBinding(Ports.Binding.bindIp(address), PORT));
  }

  @Test
  void a_remote_engine_or_a_host_name_gives_no_address() {
    assertThat(ReaperBinding.address(URI.create("tcp://engine:2376"), "198.51.100.7")).isEmpty();
    assertThat(ReaperBinding.address(SOCKET, "engine.example")).isEmpty();
    assertThat(ReaperBinding.address(null, "localhost")).isEmpty();
  }

  @Test
  void only_a_binding_without_an_address_gets_one() {
    var unbound = new PortBinding(Ports.Binding.empty(), PORT);
    assertThat(ReaperBinding.on("127.0.0.1", new Ports(unbound)))
        .containsExactly(new PortBinding(Ports.Binding.bindIp("127.0.0.1"), PORT));
    var bound = new PortBinding(Ports.Binding.bindIp("198.51.100.7"), PORT);
    assertThat(ReaperBinding.on("127.0.0.1", new Ports(bound))).containsExactly(bound);
  }
}
