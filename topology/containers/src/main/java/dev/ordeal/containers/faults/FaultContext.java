package dev.ordeal.containers.faults;

import dev.ordeal.containers.engine.MemberContainer;
import dev.ordeal.containers.links.Links;
import dev.ordeal.containers.links.VirtualAddress;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.running.FaultUnavailable;
import dev.ordeal.environment.running.Probes;
import dev.ordeal.evidence.LeaderSource;
import dev.ordeal.live.faults.FaultTargets;
import dev.ordeal.live.faults.MemberNetwork;
import dev.ordeal.live.faults.Processes;
import dev.ordeal.live.machine.ExecAnswer;
import dev.ordeal.live.network.Addresses;
import dev.ordeal.live.probes.AgentKeys;
import dev.ordeal.live.probes.StoreProbes;
import dev.ordeal.live.security.Secrets;
import dev.ordeal.live.sessions.JdbcConnector.Login;
import dev.ordeal.names.NodeName;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/**
 * The access to containers and links that faults need to be applied, checked and healed.
 *
 * @param keys the agents' keys in the store, if they have any there
 * @param member the container of a node, store member or proxy
 * @param volumeFolder where {@link #execOnVolume} finds a node's data volume; throws an
 *     IllegalArgumentException when the node has none
 * @param superuser empty if its login is unknown
 * @param secrets empty unless Ordeal has generated certificates and accounts
 */
public record FaultContext(
    EnvironmentPlan plan,
    World world,
    Addresses addresses,
    Links links,
    VirtualAddress virtualAddress,
    Probes probes,
    StoreProbes store,
    Optional<AgentKeys> keys,
    Function<NodeName, MemberContainer> member,
    Function<NodeName, Processes> nodeProcesses,
    Function<NodeName, NetworkPlug> plug,
    Function<NodeName, String> volumeFolder,
    Optional<Login> superuser,
    Optional<Secrets> secrets)
    implements FaultTargets {
  private static final AtomicInteger FAULTS = new AtomicInteger();

  /** A name that no other fault of this process has. */
  String uniqueName(String word) {
    return word + FAULTS.incrementAndGet();
  }

  @Override
  public MemberNetwork network() {
    return new ToxiproxyNetwork(this);
  }

  @Override
  public Processes processes(NodeName node) {
    return nodeProcesses.apply(node);
  }

  /** The agents' keys in the store. */
  AgentKeys agentKeys() throws FaultUnavailable {
    if (keys.isPresent() && probes.leaderSource() != LeaderSource.STORE) {
      throw new FaultUnavailable(
          "cannot change the agents' keys: Ordeal cannot read this store; choose a scenario without"
              + " that fault");
    }
    return keys.orElseThrow(() ->
        new FaultUnavailable(
            "the agents' key prefix is unknown; set `compose.keys` in the environment file"));
  }

  @Override
  public MemberContainer machine(NodeName name) {
    return member.apply(name);
  }

  /** Runs a program as root in the container that has {@link #volumeFolder}, which always runs. */
  ExecAnswer execOnVolume(NodeName node, Duration limit, String... command) {
    return machine(node)
        .disk()
        .map(disk -> disk.keeper().exec(limit, command))
        .orElseGet(() -> links.toxiproxy().exec("root", limit, command));
  }
}
