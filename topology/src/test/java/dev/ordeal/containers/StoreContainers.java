package dev.ordeal.containers;

import dev.ordeal.containers.addresses.Subnet;
import dev.ordeal.containers.engine.ContainerEngine;
import dev.ordeal.containers.engine.MemberContainer;
import dev.ordeal.containers.engine.MemberContainerPlan;
import dev.ordeal.containers.engine.OwnNetwork;
import dev.ordeal.containers.store.StoreLaunch;
import dev.ordeal.environment.plan.Images;
import dev.ordeal.environment.plan.StorePlan;
import dev.ordeal.live.machine.Parallel;
import dev.ordeal.names.NodeName;
import java.net.URI;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/** The members of a store and nothing else, linked without Toxiproxy. */
public final class StoreContainers implements AutoCloseable {
  private static final int FIRST_MEMBER = 20;

  private final StorePlan plan;
  private final StoreLaunch launch;
  private final OwnNetwork network;
  private final Map<NodeName, MemberContainer> members = new LinkedHashMap<>();

  /** Creates and starts them; they may not have elected a leader yet. */
  public StoreContainers(StorePlan plan) {
    this.plan = plan;
    launch = StoreLaunches.of(plan, List.of(), Images.configured(), Optional.empty());
    StoreImages.buildIfNeeded(plan.kind(), Images.configured());
    launch.derivedImages(List.of()).forEach(StoreImages::buildIfNeeded);
    ContainerEngine engine = ContainerEngine.connect();
    byte[] suffix = new byte[3];
    ThreadLocalRandom.current().nextBytes(suffix);
    String id = "ordeal-store-" + HexFormat.of().formatHex(suffix);
    network = OwnNetwork.create(engine, id, ContainerEngine.labels(id));
    try {
      for (NodeName member : plan.members()) {
        members.put(member, planOf(member).on(engine, network, id));
      }
      Parallel.forEach(List.copyOf(members.values()), member -> member.container().start());
    } catch (RuntimeException | Error e) {
      close();
      throw e;
    }
  }

  private MemberContainerPlan planOf(NodeName member) {
    Map<String, String> hosts = new LinkedHashMap<>();
    plan.members().forEach(each -> hosts.put(each.value(), address(each)));
    return launch.member(
        MemberContainerPlan.bare(
            member, Images.configured().store(plan.kind()), address(member), hosts));
  }

  /** The IP address of a member. */
  public String address(NodeName member) {
    Subnet subnet = network.subnet();
    return subnet.container(FIRST_MEMBER + plan.members().indexOf(member));
  }

  /** The URL at which clients reach a member. */
  public URI endpoint(NodeName member) {
    return URI.create("http://" + address(member) + ":" + plan.kind().clientPort());
  }

  /** The container of a member. */
  public MemberContainer member(NodeName name) {
    MemberContainer container = members.get(name);
    if (container == null) {
      throw new IllegalArgumentException("no member '" + name + "'");
    }
    return container;
  }

  /** Starts or resumes every member that does not run. */
  public void allRun() {
    Parallel.forEach(List.copyOf(members.values()), MemberContainer::start);
  }

  @Override
  public void close() {
    Parallel.forEach(List.copyOf(members.values()), MemberContainer::remove);
    network.close();
  }
}
