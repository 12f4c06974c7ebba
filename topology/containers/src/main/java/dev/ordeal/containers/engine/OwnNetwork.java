package dev.ordeal.containers.engine;

import com.github.dockerjava.api.command.CreateNetworkCmd;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.Network.Ipam;
import dev.ordeal.containers.addresses.Ipv4Range;
import dev.ordeal.containers.addresses.Subnet;
import dev.ordeal.environment.EnvironmentFailed;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.testcontainers.containers.Network;

/** An environment's network, on a subnet that overlaps no other. */
public final class OwnNetwork implements Network {
  private static final Logger LOG = Logger.getLogger(OwnNetwork.class.getName());
  private static final int FORBIDDEN = 403;
  private static final int MOST_RACES = 10;
  private static final Set<String> MISCOUNTED = ConcurrentHashMap.newKeySet();

  private final ContainerEngine engine;
  private final String name;
  private final String id;
  private final Ipv4Range range;
  private final NetworkLock lock;

  OwnNetwork(ContainerEngine engine, String name, String id, Ipv4Range range) {
    this.engine = engine;
    this.name = name;
    this.id = id;
    this.range = range;
    this.lock = new NetworkLock(engine);
  }

  /**
   * Creates a network on the first free subnet. Another process may take that subnet first; then
   * the next one is tried.
   *
   * @throws EnvironmentFailed when no subnet is free
   */
  public static OwnNetwork create(ContainerEngine engine, String name, Map<String, String> labels) {
    return create(engine, name, labels, false);
  }

  /**
   * As {@link #create}, without outside access: its containers reach only each other and this
   * machine.
   */
  public static OwnNetwork createInternal(
      ContainerEngine engine, String name, Map<String, String> labels) {
    return create(engine, name, labels, true);
  }

  /**
   * An internal network on the subnet that the engine would give a network of Compose, so that
   * rules for such addresses apply. Only a subnet that was asked for allows fixed addresses, so a
   * temporary network finds it first; another process may take it in between.
   *
   * @throws EnvironmentFailed when the engine has no free subnet
   */
  public static OwnNetwork createInEnginePool(
      ContainerEngine engine, String name, Map<String, String> labels) {
    for (int races = 0; ; races++) {
      Ipv4Range range = nextInPool(engine, name, labels);
      try {
        String id = create(engine, name, labels, range.toString(), range.address(1), true);
        return new OwnNetwork(engine, name, id, range);
      } catch (DockerException e) {
        if (races == MOST_RACES) {
          throw notCreated(range.toString(), e);
        }
      }
    }
  }

  private static Ipv4Range nextInPool(
      ContainerEngine engine, String name, Map<String, String> labels) {
    try {
      String id = bridge(engine, name, labels, true).exec().getId();
      try {
        return subnets(engine.client().inspectNetworkCmd().withNetworkId(id).exec())
            .findFirst()
            .map(Ipv4Range::parse)
            .orElseThrow(() -> new EnvironmentFailed("the engine gives networks no IPv4 subnet"));
      } finally {
        engine.client().removeNetworkCmd(id).exec();
      }
    } catch (DockerException e) {
      throw notCreated("a subnet of the engine's choice", e);
    }
  }

  private static EnvironmentFailed notCreated(String where, DockerException cause) {
    return new EnvironmentFailed(
        "could not create a network on %s: %s; run `ordeal doctor` to check the container engine"
            .formatted(where, cause.getMessage()),
        cause);
  }

  /**
   * An internal network on a range that is given.
   *
   * @throws EnvironmentFailed when the range overlaps another network's
   */
  public static OwnNetwork createInternal(
      ContainerEngine engine, String name, Map<String, String> labels, Ipv4Range range) {
    for (String cidr : taken(engine)) {
      if (Ipv4Range.parse(cidr).overlaps(range)) {
        throw new EnvironmentFailed(
            "the compose file has fixed addresses in %s, which overlaps the existing network %s; remove that network, for example with `docker compose down`"
                .formatted(range, cidr));
      }
    }
    if (LocalAddressRanges.overlapping(range).isPresent()) {
      throw new EnvironmentFailed(
          "subnet %s overlaps a network of this machine; choose another subnet".formatted(range));
    }
    try {
      String id = create(engine, name, labels, range.toString(), range.address(1), true);
      return new OwnNetwork(engine, name, id, range);
    } catch (DockerException e) {
      throw notCreated(range.toString(), e);
    }
  }

  private static OwnNetwork create(
      ContainerEngine engine, String name, Map<String, String> labels, boolean internal) {
    List<String> taken = taken(engine);
    List<String> refusals = new ArrayList<>();
    for (Subnet subnet : Subnet.all()) {
      if (taken.stream().noneMatch(subnet::overlaps)) {
        try {
          return new OwnNetwork(
              engine,
              name,
              create(engine, name, labels, subnet.cidr(), subnet.gateway(), internal),
              subnet.range());
        } catch (DockerException e) {
          refusals.add(subnet.cidr() + ": " + e.getMessage());
        }
      }
    }
    throw new EnvironmentFailed(
        "could not create a network: no subnet of 198.18.64.0/18 is free; run docker/setup to"
            + " remove the networks that earlier runs left behind. "
            + String.join("; ", refusals));
  }

  private static String create(
      ContainerEngine engine,
      String name,
      Map<String, String> labels,
      String subnet,
      String gateway,
      boolean internal) {
    return bridge(engine, name, labels, internal)
        .withIpam(new Ipam().withConfig(new Ipam.Config().withSubnet(subnet).withGateway(gateway)))
        .exec()
        .getId();
  }

  private static CreateNetworkCmd bridge(
      ContainerEngine engine, String name, Map<String, String> labels, boolean internal) {
    return engine
        .client()
        .createNetworkCmd()
        .withName(name)
        .withDriver("bridge")
        .withCheckDuplicate(true)
        .withLabels(labels)
        .withInternal(internal);
  }

  private static List<String> taken(ContainerEngine engine) {
    return engine.client().listNetworksCmd().exec().stream().flatMap(OwnNetwork::subnets).toList();
  }

  /** The IPv4 subnets of {@code network}. */
  public static Stream<String> subnets(com.github.dockerjava.api.model.Network network) {
    return Stream.ofNullable(network.getIpam())
        .flatMap(ipam -> Stream.ofNullable(ipam.getConfig()))
        .flatMap(List::stream)
        .flatMap(range -> Stream.ofNullable(range.getSubnet()))
        .filter(subnet -> subnet.indexOf('.') > 0);
  }

  public String name() {
    return name;
  }

  public Ipv4Range range() {
    return range;
  }

  /** The parts of its range, as environments of Ordeal's own use them. */
  public Subnet subnet() {
    return new Subnet(range);
  }

  @Override
  public String getId() {
    return id;
  }

  /** Guards every join and leave of a container. */
  NetworkLock lock() {
    return lock;
  }

  /**
   * Removes the network, unless the engine has miscounted its endpoints in spite of {@link
   * NetworkLock}: then it reports active endpoints on an empty network until it is restarted. Such
   * a network is left, with a warning.
   */
  @Override
  public void close() {
    try {
      engine.client().removeNetworkCmd(id).exec();
    } catch (NotFoundException e) {
      // It is gone already.
    } catch (DockerException refused) {
      if (!isMiscount(refused)) {
        throw refused;
      }
      MISCOUNTED.add(id);
      LOG.warning(
          "could not remove the empty network %s: the engine has miscounted its endpoints; run docker/setup when the engine can be restarted (see docs/troubleshooting.md)"
              .formatted(name));
    }
  }

  private boolean isMiscount(DockerException refused) {
    return refused.getHttpStatus() == FORBIDDEN
        && String.valueOf(refused.getMessage()).contains("active endpoints")
        && engine.client().inspectNetworkCmd().withNetworkId(id).exec().getContainers().isEmpty();
  }

  /** Whether {@link #close} found that only the engine's miscount keeps the network. */
  static boolean isMiscounted(String id) {
    return MISCOUNTED.contains(id);
  }
}
