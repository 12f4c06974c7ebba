package dev.ordeal.containers.runtime;

import dev.ordeal.containers.faults.AgentReplacing;
import dev.ordeal.containers.faults.ContainerFaults;
import dev.ordeal.containers.faults.FaultContext;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.PortPurposes;
import dev.ordeal.environment.running.Sessions;
import dev.ordeal.live.Logins;
import dev.ordeal.live.network.Addresses;
import dev.ordeal.live.operations.HaManager;
import dev.ordeal.live.operations.PatroniManager;
import dev.ordeal.live.operations.RepmgrManager;
import dev.ordeal.live.probes.AgentKeys;
import dev.ordeal.live.probes.AgentNames;
import dev.ordeal.live.probes.LiveProbes;
import dev.ordeal.live.probes.StoreProbes;
import dev.ordeal.live.sessions.JdbcSessions;
import dev.ordeal.world.World;
import java.util.Optional;

/** The probes, sessions, faults and operations of a started environment, and what they use. */
public record EnvironmentClients(
    LiveProbes probes,
    Sessions sessions,
    ContainerFaults faults,
    PatroniManager patroni,
    HaManager operations,
    Logins logins,
    AgentNames names)
    implements AutoCloseable {
  /** Connects to an environment whose members have started. */
  static EnvironmentClients of(AbstractContainerEnvironment<?> environment) {
    EnvironmentPlan plan = environment.plan;
    World world = environment.world;
    StoreProbes store = environment.store();
    Addresses addresses = environment.containers().addresses();
    Logins logins = environment.readLogins();
    logins.store().ifPresent(store::connectLike);
    var names = new AgentNames(plan, addresses);
    Optional<AgentKeys> keys =
        environment.keyPrefix().map(prefix -> new AgentKeys(prefix, names::of));
    var probes =
        new LiveProbes(
            world,
            plan,
            addresses,
            store,
            keys,
            names,
            logins.probes(),
            environment.proxyProbes(),
            environment.virtualAddress()::isHeldBy);
    var context =
        new FaultContext(
            plan,
            world,
            addresses,
            environment.toxiproxyLinks(),
            environment.virtualAddress(),
            probes,
            store,
            keys,
            environment.containers()::member,
            environment::processes,
            environment::plug,
            environment::volumeFolder,
            logins.superuser(),
            environment.containers().secrets());
    var patroni =
        new PatroniManager(
            world,
            plan,
            addresses,
            () -> probes.cluster(AbstractContainerEnvironment.CALL_LIMIT).leader(),
            new AgentReplacing(context),
            names::of,
            logins.restApi());
    HaManager manager =
        plan.nodes().stream().anyMatch(node -> PortPurposes.isServed(plan, node, ServicePorts.REST))
            ? patroni
            : new RepmgrManager(world, probes, environment.containers()::member);
    Sessions sessions =
        JdbcSessions.throughLinks(plan, addresses, logins.workload(), logins.superuser());
    return new EnvironmentClients(
        probes, sessions, new ContainerFaults(context), patroni, manager, logins, names);
  }

  @Override
  public void close() {
    probes.close();
    patroni.close();
  }
}
