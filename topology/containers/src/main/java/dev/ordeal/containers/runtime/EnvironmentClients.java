package dev.ordeal.containers.runtime;

import dev.ordeal.containers.faults.AgentReplacing;
import dev.ordeal.containers.faults.ContainerFaults;
import dev.ordeal.containers.faults.FaultContext;
import dev.ordeal.containers.operations.RestOperations;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.running.Sessions;
import dev.ordeal.live.Logins;
import dev.ordeal.live.network.Addresses;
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
    RestOperations operations,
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
            world, plan, addresses, store, keys, names, logins.probes(), environment.proxyProbes());
    var context =
        new FaultContext(
            plan,
            world,
            addresses,
            environment.toxiproxyLinks(),
            probes,
            store,
            keys,
            environment.containers()::member,
            environment::processes,
            environment::plug,
            environment::volumeFolder,
            logins.superuser(),
            environment.containers().secrets());
    var operations =
        new RestOperations(
            world,
            plan,
            addresses,
            () -> probes.cluster(AbstractContainerEnvironment.CALL_LIMIT).leader(),
            new AgentReplacing(context),
            names::of,
            logins.restApi());
    Sessions sessions = JdbcSessions.throughLinks(plan, addresses, logins.workload());
    return new EnvironmentClients(
        probes, sessions, new ContainerFaults(context), operations, logins, names);
  }

  @Override
  public void close() {
    probes.close();
    operations.close();
  }
}
