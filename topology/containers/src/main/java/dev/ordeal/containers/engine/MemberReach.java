package dev.ordeal.containers.engine;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.Info;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.names.NodeName;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.dockerclient.DockerClientProviderStrategy;

/**
 * Whether this process can connect to members by their own addresses, as clients and sensors do. It
 * cannot from a container of a bridge network, nor where the engine runs on another machine or in a
 * virtual one.
 *
 * <p>On the engine's host, its socket and its bridges belong to the network namespace of this
 * process, which costs nothing to see. Elsewhere a container is started and contacted, once per
 * process and before the reaper, whose port may be out of reach too.
 */
public final class MemberReach {
  /** The Unix sockets of this network namespace, a line each that ends with the path. */
  private static final Path SOCKETS = Path.of("/proc/net/unix");

  /** The flags of one that listens. */
  private static final String LISTENING = " 00010000 ";

  private static final int PORT = 8474;
  private static final int CALL_MILLIS = 1500;
  private static final Duration EXEC_LIMIT = Duration.ofSeconds(10);

  /** After this time the container ends by itself, should this process be killed meanwhile. */
  private static final String SECONDS_TO_LIVE = "30";

  /** Waits until Toxiproxy listens and hands it a proxy. */
  private static final String ADD_PROXY =
      """
      until exec 3<>/dev/tcp/127.0.0.1/%d; do sleep 0.02; done 2>/dev/null
      printf 'POST /proxies HTTP/1.0\\r\\nContent-Length: %%d\\r\\n\\r\\n%%s' "${#1}" "$1" >&3
      read -r status <&3
      [[ $status == *" 201 "* ]]
      """
          .formatted(PORT);

  private static @Nullable Finding finding;

  /** Whether members can be reached. */
  public enum Finding {
    /**
     * Something in this network namespace listens at the engine's socket: the engine, or what
     * passes calls on to a virtual machine. The first network will show it.
     */
    LIKELY,
    /** A container was reached, or a bridge of the engine is an interface of this machine. */
    GIVEN,
    /** A container that listened could not be reached. */
    MISSING,
    /** No container could be started to find out. */
    UNKNOWN
  }

  private MemberReach() {}

  /**
   * Finds out, at the first call, whether members can be reached.
   *
   * @param toxiproxyImage the image of the container that is started if there is doubt
   * @throws EnvironmentFailed when no engine answers
   */
  public static synchronized Finding find(String toxiproxyImage) {
    Finding known = finding;
    if (known == null) {
      // A rootless engine may listen here, but its networks are never here.
      boolean likely = listensHere(ContainerEngine.address()) && !RootlessEngine.is(engineInfo());
      known = likely ? Finding.LIKELY : tryOut(toxiproxyImage);
      // What prevented an answer, such as a missing image, may be gone at the next call.
      finding = known == Finding.UNKNOWN ? null : known;
    }
    return known;
  }

  /**
   * Does nothing where members can be reached, or where that cannot be found out.
   *
   * @throws EnvironmentFailed when there is no way to them, with the command to use instead
   */
  public static void require(String toxiproxyImage) {
    if (find(toxiproxyImage) == Finding.MISSING) {
      throw new EnvironmentFailed(
          "containers of the engine at "
              + ContainerEngine.address()
              + " cannot be reached from here; "
              + advice(System.getenv("ORDEAL_WHERE"), engineInfo()));
    }
  }

  /** As Testcontainers got it when it found the engine; does not start the reaper. */
  private static Info engineInfo() {
    return DockerClientFactory.instance().getInfo();
  }

  /**
   * What to do instead.
   *
   * @param place {@code here} if the run must take place here, as on the engine's host
   */
  static String advice(@Nullable String place, Info engine) {
    if (RootlessEngine.detachesNetworks(engine)) {
      return "rootless Docker 29.5 and later needs DOCKERD_ROOTLESS_ROOTLESSKIT_DETACH_NETNS=false"
          + " in the environment of its service: set it with 'systemctl --user edit docker',"
          + " restart the service, and use ./ordeal";
    }
    return "here".equals(place)
        ? "unset ORDEAL_WHERE=here so that Ordeal can run in a container next to them; rootless"
            + " Podman is not supported"
        : "use docker/ordeal/run-on-engine-host instead of ./ordeal, which runs on the engine's"
            + " machine";
  }

  /** As {@link #find}, but what is only likely is tried out too, which takes a network. */
  public static synchronized Finding findSurely(String toxiproxyImage) {
    if (find(toxiproxyImage) == Finding.LIKELY) {
      finding = tryOut(toxiproxyImage);
    }
    return find(toxiproxyImage);
  }

  /**
   * Settles what was only likely, by the first network of an environment.
   *
   * @throws EnvironmentFailed as {@link #require}
   */
  public static synchronized void confirm(String network, String toxiproxyImage) {
    if (finding == Finding.LIKELY) {
      finding = isInterface(bridge(network)) ? Finding.GIVEN : tryOut(toxiproxyImage);
      require(toxiproxyImage);
    }
  }

  private static boolean listensHere(URI engine) {
    try {
      return "unix".equals(engine.getScheme())
          && isListed(
              Path.of(engine.getPath()), Files.readAllLines(SOCKETS, StandardCharsets.ISO_8859_1));
    } catch (IOException notLinux) {
      return false;
    }
  }

  /**
   * Whether something listens at the path, or at the one that its links lead to. The list has the
   * connections of this namespace's clients too, by the same path.
   */
  static boolean isListed(Path socket, List<String> sockets) throws IOException {
    Path real = socket.toRealPath();
    // Engines bind /var/run/docker.sock, where /var/run is a link to /run.
    Set<String> names = Set.of(" " + real, " /var" + real);
    return sockets.stream()
        .filter(line -> line.contains(LISTENING))
        .anyMatch(line -> names.stream().anyMatch(line::endsWith));
  }

  /** The name that the engine gives to the interface of a network. */
  static String bridge(String network) {
    return "br-" + network.substring(0, Math.min(12, network.length()));
  }

  private static boolean isInterface(String name) {
    try {
      return NetworkInterface.getByName(name) != null;
    } catch (SocketException e) {
      return false;
    }
  }

  /** Uses a client of its own: the shared one starts the reaper first. */
  private static Finding tryOut(String image) {
    try (DockerClient client =
        DockerClientProviderStrategy.getClientForConfig(
            DockerClientFactory.instance().getTransportConfig())) {
      return tryOut(new ContainerEngine(client), image);
    } catch (DockerException | EnvironmentFailed | IOException e) {
      // The same cause gives a clearer error when the environment starts.
      return Finding.UNKNOWN;
    }
  }

  private static Finding tryOut(ContainerEngine engine, String image) {
    String name = ContainerNames.unique("reach");
    Map<String, String> labels = Map.of(ContainerEngine.LABEL, name);
    OwnNetwork network = OwnNetwork.create(engine, name, labels);
    try {
      if (isInterface(bridge(network.getId()))) {
        return Finding.GIVEN;
      }
      String address = network.subnet().container(2);
      String container =
          engine
              .client()
              .createContainerCmd(image)
              .withName(name)
              .withLabels(labels)
              .withEntrypoint("timeout", SECONDS_TO_LIVE, "toxiproxy-server")
              .withCmd("-host", "0.0.0.0", "-port", Integer.toString(PORT))
              .withIpv4Address(address)
              .withHostConfig(
                  HostConfig.newHostConfig().withNetworkMode(network.getId()).withAutoRemove(true))
              .exec()
              .getId();
      try {
        engine.client().startContainerCmd(container).exec();
        return call(engine, container, name, address) ? Finding.GIVEN : Finding.MISSING;
      } finally {
        MemberContainer.existing(engine, network, new NodeName("reach"), container).remove();
      }
    } finally {
      network.close();
    }
  }

  /**
   * Whether the container can be called. It waits until the container listens, and adds a uniquely
   * named proxy to distinguish it from another host with the same address.
   */
  private static boolean call(
      ContainerEngine engine, String container, String name, String address) {
    String proxy =
        "{\"name\":\"%s\",\"listen\":\"127.0.0.1:0\",\"upstream\":\"127.0.0.1:1\",\"enabled\":false}"
            .formatted(name);
    return engine.exec(container, "root", EXEC_LIMIT, "bash", "-c", ADD_PROXY, "add", proxy).ok()
        && answer(address).contains(name);
  }

  /** Toxiproxy's response with its list of proxies; empty if there is no answer. */
  private static String answer(String address) {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(address, PORT), CALL_MILLIS);
      socket.setSoTimeout(CALL_MILLIS);
      socket
          .getOutputStream()
          .write("GET /proxies HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      return "";
    }
  }
}
