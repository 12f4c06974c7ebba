package dev.ordeal.engine;

import dev.ordeal.environment.Component;
import dev.ordeal.environment.Link;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.VirtualAddressPlan;
import dev.ordeal.environment.running.Probes;
import dev.ordeal.environment.running.Probes.ClusterView;
import dev.ordeal.evidence.Reach;
import dev.ordeal.language.StepAction.Part;
import dev.ordeal.language.Target;
import dev.ordeal.language.Target.RoleWord;
import dev.ordeal.language.TargetSyntax;
import dev.ordeal.names.NodeName;
import dev.ordeal.names.Role;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * Resolves targets to the members that match them now. Members are names of nodes, store members
 * and proxies, and {@link Link#CLIENTS}; if one of several is wanted, it is chosen at random.
 */
final class TargetResolver {
  private static final Duration PROBE_LIMIT = Duration.ofSeconds(1);
  private static final Duration STANDBY_LIMIT = PROBE_LIMIT.dividedBy(3);
  private static final Duration WAIT_LIMIT = Duration.ofSeconds(10);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
  private final EnvironmentPlan plan;
  private final Probes probes;
  private final RunContext run;
  private final RandomGenerator random;
  private final FaultInjector injector;
  private final Map<String, List<String>> remembered;
  private final boolean replicasNeedLeader;
  private Optional<ClusterView> latest = Optional.empty();

  /**
   * @param run its history of leaders is updated with every leader seen here
   * @param injector knows what earlier faults affected
   */
  TargetResolver(RunContext run, FaultInjector injector) {
    this(run, injector, run.world().random("targets"), new TreeMap<>(), false);
  }

  private TargetResolver(
      RunContext run,
      FaultInjector injector,
      RandomGenerator random,
      Map<String, List<String>> remembered,
      boolean replicasNeedLeader) {
    this.remembered = remembered;
    this.run = run;
    this.plan = run.environment().plan();
    this.probes = run.environment().probes();
    this.injector = injector;
    this.random = random;
    this.replicasNeedLeader = replicasNeedLeader;
  }

  /**
   * A resolver that finds replicas only while they stream from a leader, and so waits for the end
   * of an election. For operations that the agents refuse without a leader.
   */
  TargetResolver afterElection() {
    return new TargetResolver(run, injector, random, remembered, true);
  }

  /** Gives a name to the members that match the target now. */
  void remember(String name, Target target) throws UnresolvedTarget {
    List<String> members = members(target);
    remembered.put(name, members);
    run.note("$" + name + " is " + String.join(", ", members));
  }

  /** The members by their names, separated by spaces. */
  Map<String, String> rememberedNames() {
    return remembered.entrySet().stream()
        .collect(Collectors.toMap(Map.Entry::getKey, each -> String.join(" ", each.getValue())));
  }

  /** Remembers the current leader as the first one; called at the end of the warm-up. */
  void rememberFirstLeader() {
    awaitLeader();
    run.leaders().rememberFirst();
  }

  /**
   * The leader, waited for up to {@link #WAIT_LIMIT}, since a single probe may fail on a busy
   * machine.
   */
  Optional<NodeName> awaitLeader() {
    List<NodeName> seen = new ArrayList<>();
    run.interruption()
        .await(
            () -> {
              cluster().leader().ifPresent(seen::add);
              return !seen.isEmpty();
            },
            POLL_INTERVAL,
            WAIT_LIMIT);
    return seen.stream().findFirst();
  }

  /** Why the last probe found no leader. */
  String whyNoLeader() {
    return latest
        .map(view -> whyNoLeader(view.unknown(), this::isHalted))
        .orElse("the leader is unknown");
  }

  static String whyNoLeader(ClusterView.Unknown unknown, Predicate<NodeName> isHalted) {
    if (unknown.standbys().isEmpty()) {
      return unknown.leader() ? "the leader key could not be read" : "no node holds the leader key";
    }
    return unknown.standbys().stream()
        .filter(isHalted.negate())
        .findFirst()
        .map(node -> node + " did not report whether it is the leader")
        .orElse("no running node reports to be the leader");
  }

  ClusterView cluster() {
    ClusterView view = probes.cluster(PROBE_LIMIT);
    latest = Optional.of(view);
    view.leader().ifPresent(run.leaders()::leaderSeen);
    return view;
  }

  /** Whether a fault in force affects the node, which explains its silence. */
  boolean isUnderFault(NodeName node) {
    return injector.inForce().stream().anyMatch(fault -> fault.affects(List.of(node.value())));
  }

  /** Whether a fault in force keeps the node from becoming the leader. */
  boolean isHalted(NodeName node) {
    return injector.inForce().stream().anyMatch(fault -> fault.halts(node));
  }

  /**
   * Whether a server that has just failed to answer is known to be down: a fault affects its node,
   * or it refuses connections. Otherwise its answer may only have been late.
   */
  boolean isKnownDown(NodeName node) {
    if (isUnderFault(node)) {
      return true;
    }
    if (!plan.nodes().contains(node)) {
      // The leader key of a copy may name an agent that the environment file does not list.
      return false;
    }
    Reach reach = probes.server(node, STANDBY_LIMIT).reach();
    return reach == Reach.REFUSED || reach == Reach.FAILED;
  }

  /**
   * The members that match the target, waited for up to {@link #WAIT_LIMIT}, since roles may be
   * changing.
   */
  List<String> members(Target target) throws UnresolvedTarget {
    return waitFor(target, List.of());
  }

  /** The members at both ends of links; one end may be everything except the other. */
  List<List<String>> ends(Target from, Target to) throws UnresolvedTarget {
    boolean fromIsRest = isEverythingElse(from);
    Target named = fromIsRest ? to : from;
    List<String> first = members(named);
    Target otherTarget = fromIsRest ? from : to;
    List<String> second = waitFor(otherTarget, first);
    var gateways = new StoreGateways(plan);
    List<String> one = gateways.addedTo(first, second);
    List<String> other = gateways.addedTo(second, one);
    return fromIsRest ? List.of(other, one) : List.of(one, other);
  }

  List<NodeName> nodes(Target target) throws UnresolvedTarget {
    List<NodeName> found = members(target).stream().map(NodeName::new).toList();
    for (NodeName node : found) {
      if (!plan.nodes().contains(node)) {
        throw new UnresolvedTarget(node + " is not a PostgreSQL node");
      }
    }
    return found;
  }

  List<Component> components(Part part, Target target) throws UnresolvedTarget {
    if (part != Part.WHOLE) {
      return nodes(target).stream().map(node -> part(part, node)).toList();
    }
    List<Component> found = new ArrayList<>();
    for (String member : members(target)) {
      found.add(whole(member));
    }
    return found;
  }

  private static Component part(Part part, NodeName node) {
    return switch (part) {
      case WHOLE -> new Component.Node(node);
      case AGENT -> new Component.Agent(node);
      case GUARDIAN -> new Component.Guardian(node);
      case SERVER -> new Component.Server(node);
      case POSTMASTER -> new Component.Postmaster(node);
      case REPLAY -> new Component.Replay(node);
      case CHECKPOINTER -> new Component.Checkpointer(node);
      case POOLER -> new Component.Daemon(node, Component.Daemon.Program.POOLER);
      case CONSUL_AGENT -> new Component.Daemon(node, Component.Daemon.Program.CONSUL_AGENT);
      case BACKEND -> new Component.Backend(node);
    };
  }

  private Component whole(String member) throws UnresolvedTarget {
    NodeName name = new NodeName(member);
    if (plan.nodes().contains(name)) {
      return new Component.Node(name);
    }
    if (plan.store().members().contains(name) || plan.storeGateways().contains(name)) {
      return new Component.StoreMember(name);
    }
    if (plan.routeMembers().contains(name)) {
      return new Component.Proxy(name);
    }
    throw new UnresolvedTarget(member + " is not a node, a store member or a proxy");
  }

  private List<String> waitFor(Target target, List<String> otherEnd) throws UnresolvedTarget {
    var found = new ArrayList<String>();
    boolean there =
        run.interruption()
            .await(
                () -> {
                  found.clear();
                  found.addAll(matching(target, otherEnd));
                  return !found.isEmpty();
                },
                POLL_INTERVAL,
                WAIT_LIMIT);
    if (!there) {
      throw new UnresolvedTarget(
          "no running member matches `" + TargetSyntax.written(target) + "`");
    }
    return List.copyOf(found);
  }

  private List<String> matching(Target target, List<String> otherEnd) {
    return switch (target) {
      case Target.Named named -> List.of(plan.meantBy(named.name()));
      case Target.ByFault reference -> injector.targetsOfLatest(reference.type()).orElse(List.of());
      case Target.Remembered name -> remembered.getOrDefault(name.name(), List.of());
      case Target.ByRole role -> byRole(role.role(), otherEnd);
      case Target.Group group -> {
        SequencedSet<String> all = new LinkedHashSet<>();
        boolean complete = true;
        for (Target member : group.members()) {
          List<String> found = matching(member, otherEnd);
          complete &=
              !found.isEmpty() || member.equals(new Target.ByRole(RoleWord.EVERY_DCS_MEMBER));
          all.addAll(found);
        }
        yield complete ? List.copyOf(all) : List.of();
      }
    };
  }

  private List<String> byRole(RoleWord role, List<String> otherEnd) {
    return switch (role) {
      case LEADER -> names(cluster().leader().stream().toList());
      case FIRST_LEADER -> names(run.leaders().first().stream().toList());
      case ANY_REPLICA -> oneOf(replicas());
      case ANOTHER_REPLICA ->
          oneOf(replicas().stream().filter(node -> !injector.hasAffected(node.value())).toList());
      case EVERY_REPLICA -> names(replicas());
      case SYNCHRONOUS_STANDBY -> oneOf(cluster().synchronousStandbys());
      case ASYNCHRONOUS_STANDBY -> oneOf(asynchronous());
      case EVERY_NODE -> names(plan.nodes());
      case DCS_LEADER -> names(probes.storeLeader(PROBE_LIMIT).stream().toList());
      case DCS_FOLLOWER -> oneOf(storeFollowers());
      case DCS_MINORITY ->
          names(firstOf(followersFirst(), (plan.store().members().size() - 1) / 2));
      case DCS_MAJORITY ->
          names(firstOf(followersFirst().reversed(), plan.store().members().size() / 2 + 1));
      case EVERY_DCS_MEMBER -> names(plan.store().members());
      case PROXY -> names(plan.route().calledProxy());
      case ADDRESS_HOLDER ->
          names(
              VirtualAddressPlan.candidates(plan).stream()
                  .filter(member -> probes.holdsAddress(member).equals(Optional.of(true)))
                  .toList());
      case CLIENTS -> List.of(Link.CLIENTS);
      case EVERYTHING_ELSE -> everythingBut(otherEnd);
    };
  }

  private List<NodeName> replicas() {
    return replicas(cluster());
  }

  /**
   * The nodes that stream from the leader. While no leader answers, as during an election, the
   * nodes whose servers answer as standbys, except the holder of the leader key.
   */
  private List<NodeName> replicas(ClusterView view) {
    if (view.answered() || replicasNeedLeader) {
      return view.streaming();
    }
    return plan.nodes().stream()
        .filter(node -> !view.leader().equals(Optional.of(node)))
        .filter(node -> probes.server(node, STANDBY_LIMIT).role().equals(Optional.of(Role.REPLICA)))
        .toList();
  }

  private List<NodeName> asynchronous() {
    ClusterView view = cluster();
    if (view.unknown().synchronousStandbys() && plan.replication().synchronousStandbys() > 0) {
      return List.of();
    }
    return replicas(view).stream()
        .filter(node -> !view.synchronousStandbys().contains(node))
        .toList();
  }

  /** The members of the store, its leader last; empty if it has no leader. */
  private List<NodeName> followersFirst() {
    Optional<NodeName> leader = probes.storeLeader(PROBE_LIMIT);
    if (leader.isEmpty()) {
      return List.of();
    }
    List<NodeName> ordered = new ArrayList<>(plan.store().members());
    ordered.remove(leader.get());
    ordered.add(leader.get());
    return ordered;
  }

  private List<NodeName> storeFollowers() {
    List<NodeName> members = followersFirst();
    return members.isEmpty() ? members : members.subList(0, members.size() - 1);
  }

  private List<String> everythingBut(List<String> otherEnd) {
    List<String> all = new ArrayList<>(names(plan.members()));
    all.add(Link.CLIENTS);
    all.removeAll(otherEnd);
    return all;
  }

  private List<String> oneOf(List<NodeName> candidates) {
    return candidates.isEmpty()
        ? List.of()
        : List.of(candidates.get(random.nextInt(candidates.size())).value());
  }

  private static List<NodeName> firstOf(List<NodeName> ordered, int count) {
    return ordered.subList(0, Math.min(count, ordered.size()));
  }

  private static List<String> names(List<NodeName> members) {
    return members.stream().map(NodeName::value).toList();
  }

  private static boolean isEverythingElse(Target target) {
    return target.equals(new Target.ByRole(RoleWord.EVERYTHING_ELSE));
  }
}
