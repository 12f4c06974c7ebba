package dev.ordeal.containers;

import com.github.dockerjava.api.model.Capability;
import com.github.dockerjava.api.model.HostConfig;
import dev.ordeal.containers.addresses.AddressPlan;
import dev.ordeal.containers.engine.ContainerEngine;
import dev.ordeal.containers.engine.MemberContainer;
import dev.ordeal.containers.engine.OwnNetwork;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.VirtualAddressPlan;
import dev.ordeal.live.machine.ExecAnswer;
import dev.ordeal.names.NodeName;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Runs keepalived beside members, in containers that share their network namespaces. */
final class Keepalived {
  static final String IMAGE = "ordeal/keepalived:local";

  private static final Duration LIMIT = Duration.ofSeconds(20);

  /** The children of a check also have this name for a moment, and may end at any time. */
  private static final String SIGNAL =
      "for file in $(grep -lx keepalived /proc/[0-9]*/comm); do kill -$0 ${file//[!0-9]/} || [[ !"
          + " -e $file ]] || exit; done";

  private final ContainerEngine engine;
  private final EnvironmentPlan plan;
  private final OwnNetwork network;
  private final AddressPlan addresses;
  private final Map<NodeName, MemberContainer> containers = new ConcurrentHashMap<>();

  Keepalived(
      ContainerEngine engine, EnvironmentPlan plan, OwnNetwork network, AddressPlan addresses) {
    this.engine = engine;
    this.plan = plan;
    this.network = network;
    this.addresses = addresses;
  }

  /**
   * A member has a new network namespace after each start, so this restarts a container that
   * exists.
   */
  MemberContainer startBeside(MemberContainer member) {
    MemberContainer container = containers.computeIfAbsent(member.name(), _ -> create(member));
    container.kill();
    container.start();
    member.pauseWith(signal -> send(signal, container));
    return container;
  }

  /** Not by the freezer: sensors and faults run commands in this container meanwhile. */
  private static void send(String signal, MemberContainer container) {
    if (container.status().equals("running")) {
      ExecAnswer answer = container.exec("root", LIMIT, "bash", "-c", SIGNAL, signal);
      if (!answer.ok()) {
        throw new EnvironmentFailed(
            "could not send SIG%s to %s: %s"
                .formatted(signal, container.name(), answer.describe()));
      }
    }
  }

  private MemberContainer create(MemberContainer member) {
    List<NodeName> candidates = VirtualAddressPlan.candidates(plan);
    var name = new NodeName("keepalived" + (candidates.indexOf(member.name()) + 1));
    String id =
        engine
            .client()
            .createContainerCmd(IMAGE)
            .withName(network.name() + "-ordeal-" + name)
            .withLabels(ContainerEngine.labels(network.name()))
            .withEnv(
                "ADDRESS=" + addresses.virtualAddress().orElseThrow(),
                "PEERS="
                    + candidates.stream()
                        .filter(each -> !each.equals(member.name()))
                        .map(addresses::of)
                        .collect(Collectors.joining(" ")),
                "INTERVAL=" + plan.virtualAddress().orElseThrow().interval().toMillis() / 1000.0,
                "ROLE=" + (plan.nodes().contains(member.name()) ? "primary" : "proxy"))
            .withHostConfig(
                HostConfig.newHostConfig()
                    .withNetworkMode("container:" + member.id())
                    .withCapAdd(Capability.NET_ADMIN, Capability.NET_RAW))
            .exec()
            .getId();
    return MemberContainer.existing(engine, network, name, id);
  }

  Collection<MemberContainer> containers() {
    return containers.values();
  }
}
