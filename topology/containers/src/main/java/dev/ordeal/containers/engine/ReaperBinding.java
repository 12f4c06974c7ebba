package dev.ordeal.containers.engine;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.model.ContainerNetwork;
import com.github.dockerjava.api.model.ExposedPort;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.PortBinding;
import com.github.dockerjava.api.model.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.core.CreateContainerCmdModifier;
import org.testcontainers.dockerclient.DockerClientProviderStrategy;
import org.testcontainers.dockerclient.TransportConfig;

/**
 * Publishes the port of the reaper, Testcontainers' cleanup container, on loopback only. The
 * engine's default is every address of the machine. The reaper also gets a token, without which no
 * client can have containers removed.
 *
 * <p>Inside a container Testcontainers connects to the gateway of the engine's bridge. On the
 * engine's own network a {@link ReaperRelay} listens there; from any other network the port has to
 * be published there.
 *
 * <p>Testcontainers loads this class as a service and calls it for every container; it changes only
 * the reaper, so that users' other containers stay as they are.
 */
public final class ReaperBinding implements CreateContainerCmdModifier {
  /** IPv4, because many machines have no IPv6. */
  private static final String LOOPBACK = "127.0.0.1";

  private static final int PORT = 8080;

  private static final String IPV4 = "[0-9]{1,3}(\\.[0-9]{1,3}){3}";

  @Override
  public CreateContainerCmd modify(CreateContainerCmd create) {
    HostConfig host = create.getHostConfig();
    Ports published = host == null ? null : host.getPortBindings();
    if (host != null && published != null && TestcontainersSetup.isReaper(create.getImage())) {
      // SELinux denies a confined container the engine's socket.
      host.withSecurityOpts(List.of("label=disable"));
      // A remote engine publishes the port on any address. Only this process knows the session's
      // ID.
      List<String> variables =
          new ArrayList<>(List.of(Objects.requireNonNullElse(create.getEnv(), new String[0])));
      variables.add(
          "REAPER_TOKEN=%s=%s"
              .formatted(
                  DockerClientFactory.TESTCONTAINERS_SESSION_ID_LABEL,
                  DockerClientFactory.SESSION_ID));
      create.withEnv(variables);
      DockerClientFactory factory = DockerClientFactory.instance();
      TransportConfig transport = factory.getTransportConfig();
      // The reaper gets its name after this call.
      Callable<InetSocketAddress> reaper = () -> ownAddress(transport, create.getName());
      address(transport.getDockerHost(), factory.dockerHostIpAddress())
          .ifPresent(address -> host.withPortBindings(bindings(address, published, reaper)));
    }
    return create;
  }

  /** What to publish so that connections to {@code address} reach the reaper. */
  static List<PortBinding> bindings(
      String address, Ports published, Callable<InetSocketAddress> reaper) {
    try {
      InetAddress called = InetAddress.ofLiteral(address);
      if (called.isLoopbackAddress() || NetworkInterface.getByInetAddress(called) == null) {
        return on(address, published);
      }
      // Published only because Testcontainers takes the number of the port from the engine.
      int port = ReaperRelay.open(called, reaper).port();
      return List.of(
          new PortBinding(Ports.Binding.bindIpAndPort(LOOPBACK, port), ExposedPort.tcp(PORT)));
    } catch (IOException e) {
      throw new UncheckedIOException(
          "could not listen on " + address + " for the cleanup container (reaper)", e);
    }
  }

  /** Uses a client of its own: the shared one is locked until the reaper has answered. */
  private static InetSocketAddress ownAddress(TransportConfig transport, String container)
      throws IOException {
    try (DockerClient client = DockerClientProviderStrategy.getClientForConfig(transport)) {
      var networks =
          client.inspectContainerCmd(container).exec().getNetworkSettings().getNetworks();
      return networks.values().stream()
          .map(ContainerNetwork::getIpAddress)
          .filter(address -> address != null && !address.isEmpty())
          .map(address -> new InetSocketAddress(InetAddress.ofLiteral(address), PORT))
          .findFirst()
          .orElseThrow(() -> new IOException("the container " + container + " has no address"));
    }
  }

  /**
   * The address on the engine's machine that {@code hostName} resolves to; empty when the engine is
   * remote or the name is no address, so that the engine chooses.
   */
  static Optional<String> address(@Nullable URI engine, String hostName) {
    if (engine == null || !"unix".equals(engine.getScheme())) {
      return Optional.empty();
    }
    String address = hostName.equals("localhost") ? LOOPBACK : hostName;
    return address.matches(IPV4) ? Optional.of(address) : Optional.empty();
  }

  /** The same ports at {@code address}; a binding that has an address keeps it. */
  static List<PortBinding> on(String address, Ports published) {
    List<PortBinding> bindings = new ArrayList<>();
    for (var entry : published.getBindings().entrySet()) {
      Ports.Binding[] requested = entry.getValue();
      for (Ports.Binding each : requested == null ? new Ports.Binding[0] : requested) {
        boolean unbound = each.getHostIp() == null || each.getHostIp().isEmpty();
        bindings.add(
            new PortBinding(
                unbound ? new Ports.Binding(address, each.getHostPortSpec()) : each,
                entry.getKey()));
      }
    }
    return bindings;
  }
}
