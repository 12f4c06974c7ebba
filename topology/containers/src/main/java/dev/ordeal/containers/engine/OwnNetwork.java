package dev.ordeal.containers.engine;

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
import org.testcontainers.containers.Network;

/** An environment's network, on a subnet that overlaps no other. */
public final class OwnNetwork implements Network {
  private static final Logger LOG = Logger.getLogger(OwnNetwork.class.getName());
  private static final int FORBIDDEN = 403;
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
      throw new EnvironmentFailed(
          "could not create a network on "
              + range
              + ": "
              + e.getMessage()
              + "; run `ordeal doctor` to check the container engine",
          e);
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
    return engine
        .client()
        .createNetworkCmd()
        .withName(name)
        .withDriver("bridge")
        .withCheckDuplicate(true)
        .withLabels(labels)
        .withIpam(new Ipam().withConfig(new Ipam.Config().withSubnet(subnet).withGateway(gateway)))
        .withInternal(internal)
        .exec()
        .getId();
  }

  private static List<String> taken(ContainerEngine engine) {
    List<String> taken = new ArrayList<>();
    for (var network : engine.client().listNetworksCmd().exec()) {
      if (network.getIpam() != null && network.getIpam().getConfig() != null) {
        for (Ipam.Config config : network.getIpam().getConfig()) {
          if (config.getSubnet() != null && config.getSubnet().indexOf('.') > 0) {
            taken.add(config.getSubnet());
          }
        }
      }
    }
    return taken;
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
