package dev.ordeal.environment.plan;

import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.plan.AgentPlan.Kind;
import dev.ordeal.environment.plan.Replication.Mode;
import dev.ordeal.promises.Capability;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problem;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;

/**
 * What a kind of environment, or the simulation, supports for at least some plans.
 *
 * @param unsupported the words that follow anything else in a message
 * @param hint what to do then
 */
public record Capabilities(Set<Capability> supported, String unsupported, String hint) {

  private static final Set<Capability> OF_ANY_CLUSTER =
      EnumSet.of(
          Capability.SERVERS,
          Capability.STORAGE,
          Capability.WRITE_ROUTE,
          Capability.READ_ROUTE,
          Capability.READ_SHARES,
          Capability.READ_PORT,
          Capability.ROUTED_READS,
          Capability.PROCESS_CONTROL,
          Capability.NETWORK_CONTROL,
          Capability.REPLICA,
          Capability.TWO_REPLICAS,
          Capability.SYNCHRONOUS_MODE,
          Capability.STRICT_MODE,
          Capability.QUORUM_MODE,
          Capability.NO_OUTSIDE_STORE,
          Capability.REST_API,
          Capability.SWITCHOVER,
          Capability.ROLLING_RESTART,
          Capability.REFERENCE_AGENT);

  /** Of members that Ordeal starts and removes. */
  private static final Set<Capability> OF_STARTED_MEMBERS =
      EnumSet.of(
          Capability.DISK_SPACE,
          Capability.SPARE_CONNECTIONS,
          Capability.FAST_FAILOVER,
          Capability.STORE,
          Capability.REPLICATED_STORE,
          Capability.FIVE_STORE_MEMBERS,
          Capability.STORE_KEYS,
          Capability.PROXY,
          Capability.BALANCED_READS);

  /** Of members that Ordeal also configures. */
  private static final Set<Capability> OF_CONFIGURED_MEMBERS =
      EnumSet.of(
          Capability.INSTRUMENTED_MEMBERS,
          Capability.MANAGED_SETTINGS,
          Capability.KNOWN_NAMES,
          Capability.KNOWN_CONNECTIONS,
          Capability.FULL_ACCESS,
          Capability.FAILSAFE_MODE,
          Capability.ARCHIVE);

  private static final Set<Capability> OF_CONTAINERS =
      EnumSet.of(
          Capability.REAL_PROGRAMS,
          Capability.PATRONI,
          Capability.SEVERAL_PROXIES,
          Capability.DIRECT_ROUTE,
          Capability.VIRTUAL_ADDRESS);

  public static final Capabilities BUILT =
      new Capabilities(
              OF_ANY_CLUSTER, "is not supported in containers", "choose another environment")
          .and(OF_STARTED_MEMBERS)
          .and(OF_CONFIGURED_MEMBERS)
          .and(OF_CONTAINERS)
          .and(
              EnumSet.of(
                  Capability.OWN_CONTAINERS,
                  Capability.STORE_DATA,
                  Capability.RECYCLING,
                  Capability.BOTH_AGENTS,
                  Capability.BLOCK_STORAGE,
                  Capability.DATA,
                  Capability.SECURITY,
                  Capability.ACCESS_CONTROL,
                  Capability.OWN_PROXY,
                  Capability.POOLER,
                  Capability.NODE_POOLERS,
                  Capability.BACKUPS,
                  Capability.RESTORE,
                  Capability.ALERTS,
                  Capability.CONSUL_AGENTS,
                  Capability.NAMED_PEERS,
                  Capability.PROXY_PROTOCOL));

  public static final Capabilities SIMULATED =
      new Capabilities(OF_ANY_CLUSTER, "cannot be simulated", "run the scenario in containers")
          .and(OF_STARTED_MEMBERS)
          .and(OF_CONFIGURED_MEMBERS)
          .and(EnumSet.of(Capability.SIMULATION, Capability.NO_LOCAL_OVERRIDE));

  static final Capabilities COPY =
      new Capabilities(
              OF_ANY_CLUSTER,
              "is not supported for Compose environments",
              "use an environment without `compose`")
          .and(OF_STARTED_MEMBERS)
          .and(OF_CONTAINERS)
          .and(EnumSet.of(Capability.COMPOSE_PROJECT, Capability.NO_LOCAL_OVERRIDE));

  public static final Capabilities RUNNING =
      new Capabilities(
              OF_ANY_CLUSTER,
              "is refused on a cluster that already runs",
              "use an environment in containers")
          .and(
              EnumSet.of(
                  Capability.RUNNING_CLUSTER,
                  Capability.PATRONI,
                  Capability.RESTORE,
                  Capability.ALERTS));

  /** These, and {@code more}. */
  public Capabilities and(Set<Capability> more) {
    Set<Capability> all = EnumSet.copyOf(supported);
    all.addAll(more);
    return new Capabilities(Collections.unmodifiableSet(all), unsupported, hint);
  }

  public boolean supports(Capability capability) {
    return supported.contains(capability);
  }

  public boolean offers(Capability capability, EnvironmentPlan plan) {
    return supports(capability) && plan.kind().isConfiguredFor(capability, plan);
  }

  /** Says that {@code subject} is not supported. */
  public Problem refusal(Position place, String subject) {
    return new Problem(place, subject + " " + unsupported, hint);
  }

  /** Whether the settings that all kinds have permit {@code capability}. */
  static boolean followsFromCommonPlan(Capability capability, EnvironmentPlan plan) {
    Mode mode = plan.replication().mode();
    AgentPlan agent = plan.agent();
    StorePlan store = plan.store();
    return switch (capability) {
      case BLOCK_STORAGE -> plan.storage().medium() == StoragePlan.Medium.BLOCK;
      case DATA -> plan.storage().data().isPresent();
      case REPLICA -> plan.nodes().size() > 1;
      case TWO_REPLICAS -> plan.nodes().size() > 2;
      case SYNCHRONOUS_MODE -> mode != Mode.ASYNCHRONOUS;
      case STRICT_MODE ->
          mode == Mode.STRICT
              || (mode != Mode.ASYNCHRONOUS && agent.isOn("synchronous_mode_strict"));
      case QUORUM_MODE -> mode == Mode.QUORUM;
      case FAILSAFE_MODE -> agent.isOn("failsafe_mode");
      case FAST_FAILOVER -> agent.isOn(FastFailoverSetting.NAME);
      case ARCHIVE, BACKUPS, RESTORE -> plan.hasArchive();
      case ROLLING_RESTART -> hasRestApi(plan) || plan.offers(Capability.KUBERNETES);
      case REST_API -> hasRestApi(plan);
      // Only the running nodes show whether another agent is repmgr.
      case SWITCHOVER -> agent.kinds().contains(Kind.OTHER) || hasRestApi(plan);
      case REFERENCE_AGENT -> agent.kinds().contains(Kind.REFERENCE);
      case PATRONI -> agent.replaceableBy(Set.of()).kinds().contains(Kind.PATRONI);
      case STORE -> !store.members().isEmpty();
      case NO_OUTSIDE_STORE -> agent.kinds().contains(Kind.OTHER) || !store.members().isEmpty();
      case REPLICATED_STORE -> store.members().size() > 1;
      case FIVE_STORE_MEMBERS -> store.members().size() >= 5;
      case CONSUL_AGENTS -> store.kind().clientAgent().isPresent();
      case NAMED_PEERS -> store.kind().clientAgent().isEmpty();
      case SECURITY -> plan.security().tls().isPresent();
      case ACCESS_CONTROL -> plan.security().tls().filter(tls -> tls.accessControl()).isPresent();
      case PROXY, OWN_PROXY -> !plan.proxyNames().isEmpty();
      case SEVERAL_PROXIES -> plan.proxyNames().size() > 1;
      case DIRECT_ROUTE -> plan.proxyNames().isEmpty();
      case POOLER -> plan.pooler().isPresent();
      case NODE_POOLERS -> plan.nodePooler().isPresent();
      case VIRTUAL_ADDRESS -> plan.virtualAddress().isPresent();
      case PROXY_PROTOCOL ->
          plan.route().proxies().stream().anyMatch(proxy -> proxy.options().proxyProtocol());
      case READ_PORT -> !plan.readLinks().isEmpty();
      case ROUTED_READS -> !(plan.route() instanceof ClientRoute.Direct);
      case BALANCED_READS -> !plan.readsIncludePrimary() && plan.route().balance().isPresent();
      default -> true;
    };
  }

  private static boolean hasRestApi(EnvironmentPlan plan) {
    return plan.nodes().stream().anyMatch(node -> plan.kind().serves(node, ServicePorts.REST));
  }
}
