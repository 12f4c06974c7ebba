package dev.ordeal.agent.cycle;

import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.LeaseId;
import dev.ordeal.agent.policy.model.Policy;
import dev.ordeal.agent.policy.model.StoreCapability;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.agent.policy.model.Tags;
import dev.ordeal.agent.policy.rules.HaPolicy;
import dev.ordeal.world.World;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntConsumer;

/** Minimal ports of an agent, for tests of its cycle. */
public final class Ports {
  private static final SettingsReader DEFAULTS =
      (configuration, foreign) -> DynamicSettings.DEFAULTS;

  private Ports() {}

  /** A port whose answers are looked up by the name of the method. */
  public static <T> T port(Class<T> type, Function<String, Object> answers) {
    return portOf(type, (method, arguments) -> answers.apply(method));
  }

  /**
   * A port whose answers are looked up by the name of the method and its arguments; what the port
   * itself can answer stays as it is. A store has all capabilities, and grants the lease with the
   * ID that is looked up as requested.
   */
  static <T> T portOf(Class<T> type, BiFunction<String, Object[], Object> answers) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) ->
                method.isDefault()
                    ? InvocationHandler.invokeDefault(proxy, method, arguments)
                    : switch (method.getName()) {
                      case "capabilities" -> EnumSet.allOf(StoreCapability.class);
                      case "recordRenewal" -> true;
                      case "savedRecord" -> Optional.empty();
                      case "saveRecord" -> null;
                      case "replayWaitsForRestart" -> false;
                      case "grantLease" ->
                          new Lease(
                              (LeaseId) answers.apply("grantLease", arguments),
                              (Duration) arguments[0]);
                      default ->
                          answers.apply(
                              method.getName(), arguments == null ? new Object[0] : arguments);
                    }));
  }

  /** A store that shows {@code view} and grants lease 7; the rest is looked up by name. */
  static Dcs dcs(StoreView view, Function<String, Object> others) {
    return port(
        Dcs.class,
        method ->
            switch (method) {
              case "read" -> view;
              case "grantLease" -> LeaseId.of(7);
              case "leaseLeft" -> Optional.empty();
              default -> others.apply(method);
            });
  }

  static AgentParts parts(World world, Dcs dcs, Postgres postgres) {
    return parts(world, HaPolicy.STANDARD, dcs, postgres);
  }

  static AgentParts parts(World world, Dcs dcs, Postgres postgres, IntConsumer onExit) {
    return parts(world, HaPolicy.STANDARD, DEFAULTS, dcs, postgres, onExit);
  }

  static AgentParts parts(World world, SettingsReader settings, Dcs dcs, Postgres postgres) {
    return parts(world, HaPolicy.STANDARD, settings, dcs, postgres, code -> {});
  }

  static AgentParts parts(World world, Policy policy, Dcs dcs, Postgres postgres) {
    return parts(world, policy, DEFAULTS, dcs, postgres, code -> {});
  }

  /** The same parts with another guardian. */
  static AgentParts guarded(AgentParts parts, GuardianControl guard) {
    return with(
        parts, guard, parts.log(), parts.bootstrapConfiguration(), parts.peers(), parts.reload());
  }

  /** The same parts with another log. */
  static AgentParts logging(AgentParts parts, AgentMessages log) {
    return with(
        parts, parts.guard(), log, parts.bootstrapConfiguration(), parts.peers(), parts.reload());
  }

  /** The same parts with another configuration for a new cluster. */
  static AgentParts bootstrapping(AgentParts parts, Map<String, Object> configuration) {
    return with(parts, parts.guard(), parts.log(), configuration, parts.peers(), parts.reload());
  }

  /** The same parts with other peers. */
  static AgentParts beside(AgentParts parts, Peers peers) {
    return with(
        parts, parts.guard(), parts.log(), parts.bootstrapConfiguration(), peers, parts.reload());
  }

  static AgentParts reloading(AgentParts parts, Runnable reload) {
    return with(
        parts, parts.guard(), parts.log(), parts.bootstrapConfiguration(), parts.peers(), reload);
  }

  private static AgentParts with(
      AgentParts parts,
      GuardianControl guard,
      AgentMessages log,
      Map<String, Object> bootstrapConfiguration,
      Peers peers,
      Runnable reload) {
    return new AgentParts(
        parts.world(),
        parts.policy(),
        parts.identity(),
        parts.addresses(),
        parts.tags(),
        parts.canBootstrap(),
        bootstrapConfiguration,
        parts.settings(),
        parts.dcs(),
        parts.postgres(),
        peers,
        guard,
        parts.watchdog(),
        log,
        reload,
        parts.onExit());
  }

  private static AgentParts parts(
      World world,
      Policy policy,
      SettingsReader settings,
      Dcs dcs,
      Postgres postgres,
      IntConsumer onExit) {
    return new AgentParts(
        world,
        policy,
        new MemberIdentity("cluster", "node1", MemberIdentity.CONTRACT_VERSION),
        Map.of(),
        () -> Tags.NONE,
        false,
        Map.of(),
        settings,
        dcs,
        postgres,
        port(Peers.class, method -> Map.of()),
        port(GuardianControl.class, method -> false),
        Watchdog.NONE,
        log(),
        () -> {},
        onExit);
  }

  /** Ignores messages; a bug in the agent fails the test. */
  static AgentMessages log() {
    return portOf(
        AgentMessages.class,
        (method, arguments) -> {
          if (method.equals("internalError")) {
            throw new AssertionError("a mistake", (Throwable) arguments[1]);
          }
          return false;
        });
  }
}
