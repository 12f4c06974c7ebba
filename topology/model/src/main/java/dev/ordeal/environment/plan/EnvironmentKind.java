package dev.ordeal.environment.plan;

import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.plan.AgentPlan.Kind;
import dev.ordeal.environment.plan.Replication.Mode;
import dev.ordeal.promises.Capability;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problem;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** What runs a plan, and which capabilities it offers for that plan. */
public enum EnvironmentKind {
  /** Containers that Ordeal builds from the plan. */
  BUILT("is not supported in containers", "choose another environment"),
  /** A copy of a user's Compose project. */
  COPY("is not supported for Compose environments", "use an environment without `compose`"),
  SIMULATED("cannot be simulated", "run the scenario in containers"),
  /** A cluster that already runs. */
  EXISTING("is refused on a cluster that already runs", "use an environment in containers");

  private final String unsupported;
  private final String hint;

  EnvironmentKind(String unsupported, String hint) {
    this.unsupported = unsupported;
    this.hint = hint;
  }

  /** Says that this kind does not support {@code subject}. */
  public Problem refusal(Position place, String subject) {
    return new Problem(place, subject + " " + unsupported, hint);
  }

  /** A kind that is not listed never offers the capability. */
  private record Offer(List<EnvironmentKind> kinds, Predicate<EnvironmentPlan> condition) {
    Offer when(Predicate<EnvironmentPlan> test) {
      return new Offer(kinds, test);
    }
  }

  /** Whether it offers {@code capability} for any plan. */
  public boolean supports(Capability capability) {
    return offer(capability).kinds().contains(this);
  }

  public boolean offers(Capability capability, EnvironmentPlan plan) {
    return supports(capability) && offer(capability).condition().test(plan);
  }

  private static Offer offer(Capability capability) {
    Offer each = by(BUILT, COPY, SIMULATED);
    Offer all = by(values());
    Offer real = by(BUILT, COPY);
    Offer own = by(BUILT, SIMULATED);
    return switch (capability) {
      case SERVERS, STORAGE, WRITE_ROUTE, READ_ROUTE, READ_SHARES -> all;
      case PROCESS_CONTROL, NETWORK_CONTROL -> all;
      case DISK_SPACE, SPARE_CONNECTIONS -> each;
      case RUNNING_CLUSTER -> by(EXISTING);
      case INSTRUMENTED_MEMBERS, MANAGED_SETTINGS -> own;
      case KNOWN_NAMES, KNOWN_CONNECTIONS, FULL_ACCESS -> own;
      case OWN_CONTAINERS, STORE_DATA, RECYCLING, BOTH_AGENTS -> by(BUILT);
      case BLOCK_STORAGE ->
          by(BUILT).when(plan -> plan.storage().medium() == StoragePlan.Medium.BLOCK);
      case DATA -> by(BUILT).when(plan -> plan.storage().data().isPresent());
      case NO_LOCAL_OVERRIDE -> by(COPY, SIMULATED);
      case REAL_PROGRAMS -> real;
      case SIMULATION -> by(SIMULATED);
      case COMPOSE_PROJECT -> by(COPY);
      case REPLICA -> all.when(plan -> plan.nodes().size() > 1);
      case SYNCHRONOUS_MODE -> all.when(plan -> plan.replication().mode() != Mode.ASYNCHRONOUS);
      case STRICT_MODE ->
          all.when(plan ->
              plan.replication().mode() == Mode.STRICT
                  || (plan.offers(Capability.SYNCHRONOUS_MODE)
                      && plan.agent().isOn("synchronous_mode_strict")));
      case QUORUM_MODE -> all.when(plan -> plan.replication().mode() == Mode.QUORUM);
      case FAILSAFE_MODE -> own.when(plan -> plan.agent().isOn("failsafe_mode"));
      case TWO_REPLICAS -> all.when(plan -> plan.nodes().size() > 2);
      // The file of a copy does not show this setting, but no other agent has it.
      case FAST_FAILOVER ->
          each.when(plan ->
              plan.kind() == COPY
                  ? plan.offers(Capability.REFERENCE_AGENT)
                  : plan.agent().isOn(FastFailoverSetting.NAME));
      case NO_OUTSIDE_STORE ->
          all.when(
              runs(Kind.OTHER)
                  .or(plan -> plan.offers(Capability.STORE) || plan.kind() == EXISTING));
      case ARCHIVE -> own.when(EnvironmentPlan::hasArchive);
      case REST_API -> all.when(EnvironmentKind::hasRestApi);
      // Only the running nodes show whether another agent is repmgr.
      case SWITCHOVER -> all.when(runs(Kind.OTHER).or(EnvironmentKind::hasRestApi));
      case REFERENCE_AGENT -> all.when(runs(Kind.REFERENCE));
      case PATRONI ->
          by(BUILT, COPY, EXISTING)
              .when(plan -> plan.agent().replaceableBy(Set.of()).kinds().contains(Kind.PATRONI));
      case STORE -> each.when(plan -> !plan.store().members().isEmpty());
      case REPLICATED_STORE -> each.when(plan -> plan.store().members().size() > 1);
      case FIVE_STORE_MEMBERS -> each.when(plan -> plan.store().members().size() >= 5);
      case STORE_KEYS ->
          each.when(plan -> plan.compose().filter(copy -> copy.keyPrefix().isEmpty()).isEmpty());
      case SECURITY -> by(BUILT).when(plan -> plan.security().tls().isPresent());
      case ACCESS_CONTROL ->
          by(BUILT).when(plan -> plan.security().tls().filter(t -> t.accessControl()).isPresent());
      case PROXY -> each.when(plan -> !plan.proxyNames().isEmpty());
      case OWN_PROXY -> by(BUILT).when(plan -> !plan.proxyNames().isEmpty());
      case SEVERAL_PROXIES -> real.when(plan -> plan.proxyNames().size() > 1);
      case DIRECT_ROUTE -> real.when(plan -> plan.proxyNames().isEmpty());
      case POOLER -> by(BUILT).when(plan -> plan.pooler().isPresent());
      case VIRTUAL_ADDRESS -> real.when(plan -> plan.virtualAddress().isPresent());
      case CONSUL_AGENTS -> by(BUILT).when(plan -> plan.store().kind().clientAgent().isPresent());
      case NAMED_PEERS -> by(BUILT).when(plan -> plan.store().kind().clientAgent().isEmpty());
      case PROXY_PROTOCOL -> by(BUILT).when(EnvironmentKind::hasProxyProtocol);
      case READ_PORT -> all.when(EnvironmentPlan::takesReads);
      case ROUTED_READS ->
          all.when(
              plan -> plan.kind() == EXISTING || !(plan.route() instanceof ClientRoute.Direct));
      case BALANCED_READS ->
          each.when(plan -> !plan.readsIncludePrimary() && plan.route().balance().isPresent());
    };
  }

  private static Offer by(EnvironmentKind... kinds) {
    return new Offer(List.of(kinds), _ -> true);
  }

  private static Predicate<EnvironmentPlan> runs(Kind agent) {
    return plan -> plan.agent().kinds().contains(agent);
  }

  private static boolean hasRestApi(EnvironmentPlan plan) {
    return plan.nodes().stream().anyMatch(n -> PortPurposes.isServed(plan, n, ServicePorts.REST));
  }

  private static boolean hasProxyProtocol(EnvironmentPlan plan) {
    return plan.route().proxies().stream().anyMatch(proxy -> proxy.options().proxyProtocol());
  }
}
