package dev.ordeal.simulation.agent;

import dev.ordeal.agent.cycle.Agent;
import dev.ordeal.agent.cycle.AgentParts;
import dev.ordeal.agent.cycle.Dcs;
import dev.ordeal.agent.cycle.MemberIdentity;
import dev.ordeal.agent.cycle.Postgres;
import dev.ordeal.agent.peers.PeerCalls;
import dev.ordeal.agent.peers.RestPeers;
import dev.ordeal.agent.policy.rules.HaPolicy;
import dev.ordeal.agent.rest.RestApi;
import dev.ordeal.agent.rest.RestSettings;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.names.NodeName;
import dev.ordeal.simulation.delays.DelaySampler;
import dev.ordeal.simulation.delays.Delays;
import dev.ordeal.simulation.network.Host;
import dev.ordeal.simulation.network.Network;
import dev.ordeal.simulation.network.OsProcess;
import dev.ordeal.simulation.ports.Decorator;
import dev.ordeal.simulation.ports.DisturbedCalls;
import dev.ordeal.simulation.ports.TurningPoints;
import dev.ordeal.simulation.postgres.SimulatedServer;
import dev.ordeal.simulation.store.SimulatedStore;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.TaskGroup;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;

/** One process of the real reference agent on a simulated node, with its tasks. */
public final class SimulatedAgent {
  private final SimulatedWorld world;
  private final Host host;
  private final OsProcess process;
  private final TaskGroup group;
  private final Agent agent;
  private final AgentPort port;
  private final SimulatedGuardian guardian;
  private boolean stopping;

  /** The surroundings of an agent. */
  public record Context(
      SimulatedWorld world,
      Network network,
      EnvironmentPlan plan,
      Delays delays,
      SimulatedStore store,
      Host host,
      SimulatedServer server,
      Function<String, SimulatedServer> servers,
      SimulatedGuardian guardian,
      AgentLog log,
      TurningPoints turningPoints,
      DisturbedCalls calls,
      Decorator decorator) {}

  public SimulatedAgent(Context context) {
    this.world = context.world();
    this.host = context.host();
    this.guardian = context.guardian();
    this.process = new OsProcess(host, "agent");
    this.group = world.group(host.name() + "/agent");
    NodeName node = new NodeName(host.name());
    EnvironmentPlan plan = context.plan();
    NodeConfiguration configuration = new NodeConfiguration(plan, node);
    String scope = NodeConfiguration.scope(plan);
    DelaySampler delays = new DelaySampler(context.delays(), world.random("agent " + node));
    Dcs dcs =
        context
            .store()
            .connect(
                context
                    .decorator()
                    .decorate(
                        SimulatedStore.Client.class,
                        new SimulatedStore.Client(
                            process,
                            group,
                            plan.store().members(),
                            () -> delays.nanos(Delays::agentStep),
                            configuration.local().namespace(),
                            scope,
                            context.log(),
                            context.decorator())));
    Postgres postgres =
        new SimulatedPostgres(world, context.network(), process, group, context.servers(), delays)
            .connect(context.decorator(), context.calls());
    postgres.keptConfiguration().ifPresent(configuration::startFrom);
    MemberIdentity identity =
        new MemberIdentity(scope, node.value(), MemberIdentity.CONTRACT_VERSION);
    RestSettings rest =
        RestSettings.open("0.0.0.0", ServicePorts.REST, node + ":" + ServicePorts.REST);
    Map<String, String> addresses = new LinkedHashMap<>();
    addresses.put("conn_url", "postgres://" + node + ":" + ServicePorts.POSTGRESQL + "/postgres");
    addresses.put("api_url", rest.apiUrl());
    AgentParts parts =
        new AgentParts(
            world,
            HaPolicy.STANDARD,
            identity,
            addresses,
            configuration.local()::tags,
            true,
            NodeConfiguration.initialConfiguration(plan),
            configuration,
            context.calls().on(Dcs.class, dcs),
            postgres,
            new RestPeers(
                world,
                group,
                context
                    .calls()
                    .on(PeerCalls.class, new SimulatedPeerCalls(world, context.network(), process)),
                scope),
            context.guardian(),
            context.calls().watchdog(),
            context.log(),
            () -> {},
            // kill() ends the calling task's own group, so the world runs it.
            code -> world.after(0, this::kill));
    this.agent =
        new Agent(
            context
                .decorator()
                .decorate(AgentParts.class, context.turningPoints().observed(node, parts)),
            group);
    this.port =
        new AgentPort(
            world,
            process,
            group,
            new RestApi(rest, identity, agent.requests(), dcs, world)::handle,
            context.delays().restAnswer());
  }

  /** The name of the leader key in the store. */
  public static String leaderKey(EnvironmentPlan plan) {
    return prefix(plan) + "leader";
  }

  /** The name of the member key of {@code node}. */
  public static String memberKey(EnvironmentPlan plan, NodeName node) {
    return prefix(plan) + "members/" + node;
  }

  /** The common prefix of the cluster's keys. */
  public static String prefix(EnvironmentPlan plan) {
    return "/service/" + NodeConfiguration.scope(plan) + "/";
  }

  public void start() {
    host.listen(ServicePorts.REST, port);
    agent.start();
  }

  public OsProcess process() {
    return process;
  }

  /** Its tasks, whose wall clock can be skewed. */
  public TaskGroup group() {
    return group;
  }

  /** SIGTERM: the agent stops its server and releases its keys; {@code then} runs after its end. */
  public void terminate(Runnable then) {
    if (process.isDead()) {
      then.run();
    } else if (!stopping) {
      stopping = true;
      host.close(ServicePorts.REST, port);
      group.spawn(
          "farewell",
          () -> {
            agent.stop();
            // kill() ends this task's own group, so the world runs the rest.
            world.after(
                0,
                () -> {
                  kill();
                  then.run();
                });
          });
    }
  }

  /** SIGKILL. */
  public void kill() {
    host.close(ServicePorts.REST, port);
    group.kill();
    process.die();
    guardian.agentEnded();
  }

  /** Its machine loses power. */
  public void vanish() {
    group.kill();
    process.vanish();
  }

  public void freeze() {
    group.freeze();
    process.freeze();
  }

  public void thaw() {
    group.thaw();
    process.thaw();
  }

  /** Its machine is suspended, which also stops the monotonic clock. */
  public void suspend() {
    world.suspend(group);
    process.freeze();
  }

  public void resume() {
    world.resume(group);
    process.thaw();
  }
}
