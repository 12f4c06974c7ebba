package dev.ordeal.containers;

import dev.ordeal.containers.links.Links;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.Wait;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.PoolerPlan;
import dev.ordeal.environment.plan.VirtualAddressPlan;
import dev.ordeal.environment.running.Operation;
import dev.ordeal.environment.running.Operations;
import dev.ordeal.live.machine.ExecAnswer;
import dev.ordeal.live.network.Addresses;
import dev.ordeal.live.operations.PausedSwitchover;
import dev.ordeal.live.sessions.JdbcConnector.Login;
import dev.ordeal.names.NodeName;
import dev.ordeal.world.World;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The operations that need more than the agents: a new container, and a switchover with a paused
 * pooler.
 */
final class OwnOperations implements Operations {
  private static final Duration STOP_LIMIT = Duration.ofSeconds(60);
  private static final Duration CONSOLE_LIMIT = Duration.ofSeconds(10);
  private static final Duration PROBE_LIMIT = Duration.ofSeconds(1);

  private static final String CONSOLE =
      ". /etc/ordeal/passwords; PGPASSWORD=$ORDEAL timeout 5 psql -XAtw -h 127.0.0.1 -p %d -U ordeal -c \"$0\" pgbouncer"
          .formatted(ServicePorts.PROXY_PRIMARY);

  private final World world;
  private final ContainerEnvironment environment;
  private final Links links;

  OwnOperations(World world, ContainerEnvironment environment, Links links) {
    this.world = world;
    this.environment = environment;
    this.links = links;
  }

  @Override
  public Answer perform(Operation operation, Duration limit) {
    Operations agents = environment.clients().operations();
    return switch (operation) {
      case Operation.UpdateNode update -> update(update, limit);
      case Operation.Switchover(var leader, _) when needsPause(leader) ->
          pausedSwitchover().perform(() -> agents.perform(operation, limit), limit);
      default -> agents.perform(operation, limit);
    };
  }

  /** The reference agent pauses the pooler itself. */
  private boolean needsPause(NodeName leader) {
    return environment.plan().frontPooler().filter(pooler -> !pooler.isNeverPaused()).isPresent()
        && !environment
            .containers()
            .member(leader)
            .exec("", CONSOLE_LIMIT, "sh", "-c", "grep -q ordeal-agent /proc/$(agent-pid)/cmdline")
            .ok();
  }

  private PausedSwitchover pausedSwitchover() {
    Addresses addresses = environment.containers().addresses();
    Login login = environment.clients().logins().workload();

    return new PausedSwitchover(
        world,
        this::sendToPooler,
        addresses.of(environment.plan().proxyNames().getFirst(), ServicePorts.PROXY_PRIMARY),
        login);
  }

  /** Its console rejects the JDBC driver. */
  private Optional<String> sendToPooler(String command) {
    try {
      ExecAnswer answer =
          environment
              .containers()
              .member(PoolerPlan.MEMBER)
              .execInShell("postgres", CONSOLE_LIMIT, "sh", "-c", CONSOLE, command);
      return Optional.of(answer.describe()).filter(_ -> !answer.ok());
    } catch (IOException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  private Answer update(Operation.UpdateNode update, Duration limit) {
    EnvironmentPlan plan = environment.plan();
    NodeName node = update.node();
    if (VirtualAddressPlan.candidates(plan).contains(node)) {
      return new Answer.OfCommand(false, "a node that runs keepalived cannot get a new container");
    }
    try {
      String image =
          new MemberImages(plan).updated(update, environment.containers().updatedImage(node));
      environment.containers().member(node).stop(STOP_LIMIT);
      links.down(List.of(node));
      environment.containers().replace(node, image);
      links.up(List.of(node));
      new Wait(world, world.monotonic().plus(limit))
          .until(
              () -> environment.clients().operations().isReady(node, PROBE_LIMIT),
              "the agent of " + node + " does not start in " + image + "; see its log");
      return new Answer.OfCommand(true, "its new container runs " + image);
    } catch (EnvironmentFailed e) {
      return new Answer.OfCommand(false, String.valueOf(e.getMessage()));
    }
  }
}
