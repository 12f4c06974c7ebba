package dev.ordeal.simulation.agent;

import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.cycle.Postgres;
import dev.ordeal.agent.postgres.PostgresServer;
import dev.ordeal.agent.postgres.configuration.ConfigurationWriter;
import dev.ordeal.agent.postgres.configuration.ServerConfiguration;
import dev.ordeal.agent.postgres.control.DataFiles;
import dev.ordeal.agent.postgres.control.LocalQueries;
import dev.ordeal.agent.postgres.control.ServerComponents;
import dev.ordeal.agent.postgres.control.ServerTools;
import dev.ordeal.agent.postgres.control.UpstreamQueries;
import dev.ordeal.agent.postgres.control.WalArchive;
import dev.ordeal.agent.postgres.process.ServerProcess;
import dev.ordeal.agent.postgres.process.ServerSettings;
import dev.ordeal.agent.postgres.storage.WalFolder;
import dev.ordeal.environment.fault.DisturbCalls;
import dev.ordeal.simulation.delays.DelaySampler;
import dev.ordeal.simulation.delays.Delays;
import dev.ordeal.simulation.network.Network;
import dev.ordeal.simulation.network.OsProcess;
import dev.ordeal.simulation.ports.Decorator;
import dev.ordeal.simulation.ports.DisturbedCalls;
import dev.ordeal.simulation.ports.InterceptedPort;
import dev.ordeal.simulation.postgres.SimulatedServer;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.TaskGroup;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Connects the agent's own {@link PostgresServer} to a simulated server. Each agent process has its
 * own connection; the server may be older.
 *
 * <p>Not simulated: the text of configuration files, the pause of replay for other parameters than
 * {@code max_connections}, callbacks and other scripts, custom methods to create replicas, the
 * upstream of a standby cluster, the time of the last replayed transaction.
 *
 * @param process the process of the agent
 * @param group the tasks of the agent
 * @param servers the servers of all nodes, by name
 */
public record SimulatedPostgres(
    SimulatedWorld world,
    Network network,
    OsProcess process,
    TaskGroup group,
    Function<String, SimulatedServer> servers,
    DelaySampler delays) {
  private static final ServerSettings.Commands NO_COMMANDS =
      new ServerSettings.Commands(Map.of(), Optional.empty(), Optional.empty());

  /** The calls that the agent's own processing time precedes. */
  private static final List<String> DELAYED =
      List.of(
          "inspect",
          "startAsPrimary",
          "startAsReplica",
          "promote",
          "stop",
          "shutdownCheckpoint",
          "checkpoint",
          "setSynchronousNames");

  /** The agent's view of the server of its node, with disturbed calls. */
  public Postgres connect(Decorator decorator, DisturbedCalls calls) {
    String name = process.host().name();
    SimulatedServer server = servers.apply(name);
    var connections = new OutgoingConnections(world, network, process);
    var postmaster = new SimulatedProcess(world, process, server, delays);
    var ports =
        new ServerComponents.Ports(
            calls.on(ServerProcess.class, withRefusedStarts(postmaster, calls)),
            calls.on(
                DataFiles.class,
                new SimulatedDataFiles(
                    world,
                    server,
                    calls.on(
                        WalFolder.class,
                        decorator.decorate(WalFolder.class, server.data().walFolder())),
                    delays)),
            new ServerConfiguration(
                calls.on(
                    ConfigurationWriter.class,
                    decorator.decorate(
                        ConfigurationWriter.class, new SimulatedConfigurationWriter(server)))),
            decorator.decorate(
                LocalQueries.class,
                calls.on(LocalQueries.class, new SimulatedQueries(world, server, delays))),
            calls.on(UpstreamQueries.class, new SimulatedUpstreams(world, servers, connections)));
    var copies = new SimulatedReplicaCreation(world, server, servers, connections, delays);
    var slots =
        new SimulatedSlotAccess(
            server,
            new SimulatedLocalSession(world, server, delays),
            new SimulatedUpstreams(world, servers, connections));
    var postgres =
        new PostgresServer(
            ServerComponents.of(world, group, "simulated", name, () -> NO_COMMANDS, ports),
            operations ->
                calls.on(
                    ServerTools.class,
                    new SimulatedTools(
                        world,
                        server,
                        delays,
                        copies,
                        slots,
                        operations,
                        new SimulatedBacklog(server, operations.parts()),
                        decorator.decorate(
                            WalArchive.class,
                            new SimulatedWalArchive(server, operations.parts())))));
    Map<String, InterceptedPort.Interceptor> delayed = new HashMap<>();
    for (String call : DELAYED) {
      delayed.put(
          call,
          (_, invocation) -> {
            world.sleep(
                Duration.ofNanos(
                    delays.nanos(
                        postmaster.hasCrashed()
                            ? Delays::agentStepAfterCrash
                            : Delays::agentStep)));
            return invocation.proceed();
          });
    }
    delayed.put(
        "beforePromotion",
        (_, invocation) -> {
          if (calls.isRefused(DisturbCalls.Calls.PROMOTIONS)) {
            throw new PortFailure.Refused("pre_promote failed with exit code 1");
          }
          return invocation.proceed();
        });
    return InterceptedPort.on(Postgres.class, postgres, delayed);
  }

  private static ServerProcess withRefusedStarts(ServerProcess postmaster, DisturbedCalls calls) {
    InterceptedPort.Interceptor start =
        (_, invocation) -> calls.isRefused(DisturbCalls.Calls.STARTS) ? null : invocation.proceed();
    return InterceptedPort.on(ServerProcess.class, postmaster, Map.of("start", start));
  }
}
