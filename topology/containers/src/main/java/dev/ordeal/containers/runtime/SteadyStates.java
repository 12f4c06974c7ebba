package dev.ordeal.containers.runtime;

import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.Wait;
import dev.ordeal.environment.plan.ClientRoute;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.running.Baseline;
import dev.ordeal.environment.running.Environment;
import dev.ordeal.environment.running.Sessions;
import dev.ordeal.environment.steady.ObservedStart;
import dev.ordeal.environment.steady.SteadyStart;
import dev.ordeal.live.network.Addresses;
import dev.ordeal.live.network.Endpoint;
import dev.ordeal.live.sessions.WorkloadTables;
import dev.ordeal.names.Lsn;
import dev.ordeal.world.World;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Waits for the steady state of an environment in containers, and remembers the first one. */
final class SteadyStates {
  private final EnvironmentPlan plan;
  private final World world;
  private volatile Optional<ObservedStart.Result> first = Optional.empty();
  private volatile List<String> latestNotes = List.of();

  SteadyStates(EnvironmentPlan plan, World world) {
    this.plan = plan;
    this.world = world;
  }

  /** Also creates or empties the workload's tables. */
  void await(
      Environment environment,
      Addresses addresses,
      EnvironmentClients clients,
      Duration routeCheckTime,
      Wait wait) {
    if (ObservedStart.isNeeded(plan)) {
      var servers = new DirectServers(plan, addresses, clients);
      ObservedStart.Result result =
          new ObservedStart(environment, world, servers, routeCheckTime, baseline()).await(wait);
      first = first.or(() -> Optional.of(result));
      latestNotes = result.notes();
    } else {
      new SteadyStart(
              plan, world, clients.probes(), limit -> createTables(addresses, clients, limit))
          .await(wait);
    }
    // Query the names now, since an agent may be down when its name is needed.
    plan.nodes().forEach(clients.names()::of);
  }

  Optional<Baseline> baseline() {
    return first.map(ObservedStart.Result::state);
  }

  /** How the first and the latest steady state differ from what was expected. */
  Stream<String> notes() {
    return Stream.concat(
        first.stream().flatMap(result -> result.notes().stream()), latestNotes.stream());
  }

  private Lsn createTables(Addresses addresses, EnvironmentClients clients, Duration limit) {
    Endpoint writes =
        plan.route() instanceof ClientRoute.Direct
            ? addresses.of(
                clients
                    .probes()
                    .cluster(limit)
                    .leader()
                    .orElseThrow(() -> new EnvironmentFailed("no node holds the leader key")),
                ServicePorts.POSTGRESQL)
            : addresses.listen(new Sessions.Entry.Primary().link(plan));
    try {
      return WorkloadTables.create(writes, clients.logins().workload(), limit);
    } catch (SQLException e) {
      throw new EnvironmentFailed(String.valueOf(e.getMessage()), e);
    }
  }
}
