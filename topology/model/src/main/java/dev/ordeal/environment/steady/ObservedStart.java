package dev.ordeal.environment.steady;

import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.Link;
import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.Wait;
import dev.ordeal.environment.configuration.ImportedProxy;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.running.Baseline;
import dev.ordeal.environment.running.Baseline.Routing;
import dev.ordeal.environment.running.Environment;
import dev.ordeal.environment.running.Probes;
import dev.ordeal.environment.running.Probes.ClusterView;
import dev.ordeal.environment.running.Probes.ServerView;
import dev.ordeal.environment.running.SessionFailure;
import dev.ordeal.environment.running.Sessions;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.LeaderSource;
import dev.ordeal.evidence.Reach;
import dev.ordeal.names.Lsn;
import dev.ordeal.names.NodeName;
import dev.ordeal.names.Role;
import dev.ordeal.promises.Capability;
import dev.ordeal.world.Moment;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Waits until an environment with a user's own configuration is steady, and creates its tables. An
 * instance is used once.
 *
 * <p>One primary and replicating replicas are required. Synchronous standbys and routing are only
 * expected: as in the baseline or, at the first start, as usual. If they differ and no longer
 * change, they are accepted with a note, and the run shows whether they keep the promises.
 */
public final class ObservedStart {
  private static final Duration PROBE_LIMIT = Duration.ofMillis(600);
  private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(250);

  /** Enough for the common {@code inter 3s fall 3}. */
  private static final Duration USUAL_CHECK_TIME = Duration.ofSeconds(12);

  /** A connection pooler may start long after the servers. */
  private static final Duration ROUTE_START = Duration.ofSeconds(60);

  /** For a route of which Ordeal has started every part before the servers. */
  private static final Duration OWN_ROUTE_START = Duration.ofSeconds(15);

  /** Patroni names a synchronous standby in the store 2 s after the server has begun to use it. */
  private static final Duration SYNCHRONOUS_KEY_DELAY = Duration.ofSeconds(3);

  /** What the start needs beyond probes and sessions. All of it bypasses the route. */
  public interface Servers {
    /** Why the probes cannot log in; empty if they can. */
    Optional<SessionFailure> loginFailure(NodeName node);

    /** Whether a standby is configured to restore WAL from an archive, and not to stream it. */
    boolean isArchiveFed(NodeName node);

    /**
     * Creates missing tables and empties all of them.
     *
     * @param switchWal whether to complete the WAL segment, so that it is archived
     * @return the WAL position at which this is done
     */
    Lsn createTables(NodeName primary, boolean switchWal) throws SessionFailure;

    /** Whether a port on which clients connect for writes accepts TCP connections. */
    boolean routeListens();

    /** Finds out what the sensors can see; called when the cluster is healthy. */
    void chooseSensors();
  }

  /**
   * The steady state.
   *
   * @param notes how it differs from what was expected
   */
  public record Result(Baseline state, List<String> notes) {}

  /** What must stay the same for a difference to be accepted. */
  private record Picture(
      NodeName leader, List<NodeName> synchronous, List<Routing> proxies, boolean written) {}

  private final EnvironmentPlan plan;
  private final World world;
  private final Probes probes;
  private final Sessions sessions;
  private final Servers servers;
  private final Duration patience;
  private final Optional<Baseline> baseline;
  private final LoginRefusals refusals;
  private @Nullable Lsn created;
  private boolean written;
  private @Nullable Picture picture;
  private Moment changed;
  private @Nullable Result result;

  /**
   * @param routeCheckTime how long the proxies' health checks take to follow a change
   * @param baseline empty at the first start
   */
  public ObservedStart(
      Environment environment,
      World world,
      Servers servers,
      Duration routeCheckTime,
      Optional<Baseline> baseline) {
    this.plan = environment.plan();
    this.world = world;
    this.probes = environment.probes();
    this.sessions = environment.sessions();
    this.servers = servers;
    this.patience = routeCheckTime.plus(plan.agent().loopWait());
    this.baseline = baseline;
    this.refusals = new LoginRefusals(world);
    this.changed = world.monotonic();
  }

  /** Whether {@code plan} runs a user's own configuration, whose steady state is not known. */
  public static boolean isNeeded(EnvironmentPlan plan) {
    return !plan.offers(Capability.MANAGED_SETTINGS)
        || plan.route().proxies().stream().anyMatch(proxy -> proxy.imported().isPresent());
  }

  /** How long the health checks of the proxies take to follow a change, unless more is known. */
  public static Duration routeCheckTime(EnvironmentPlan plan) {
    return plan.route().proxies().stream()
        .map(proxy -> proxy.imported().map(ImportedProxy::reactionTime).orElse(USUAL_CHECK_TIME))
        .max(Duration::compareTo)
        .orElse(Duration.ZERO);
  }

  /**
   * Returns the steady state once it is reached.
   *
   * @throws UnsupportedProject when a login or a right is missing
   * @throws EnvironmentFailed when {@code wait} ends before the environment is steady
   */
  public Result await(Wait wait) {
    // A member may have exited although the cluster looks healthy at the first poll.
    wait.check().run();
    wait.until(SteadyStart.SUBJECT, this::missing);
    return Optional.ofNullable(result).orElseThrow();
  }

  private List<String> missing() {
    ClusterView cluster = probes.cluster(PROBE_LIMIT.multipliedBy(3));
    Map<NodeName, ServerView> views = new LinkedHashMap<>();
    plan.nodes().forEach(node -> views.put(node, probes.server(node, PROBE_LIMIT)));
    SortedSet<NodeName> archiveFed =
        plan.nodes().stream()
            .filter(node -> isStandbyWithoutStream(views.get(node)) && servers.isArchiveFed(node))
            .collect(Collectors.toCollection(TreeSet::new));
    List<String> missing = unanswered(views);
    if (missing.isEmpty()) {
      missing = missingInCluster(cluster, views, archiveFed);
    }
    if (missing.isEmpty()) {
      missing = missingTables(cluster.leader().orElseThrow(), views, archiveFed);
    }
    if (missing.isEmpty()) {
      missing = unexpected(cluster, views, archiveFed);
    } else {
      picture = null;
    }
    if (!missing.isEmpty()) {
      // Each poll opens connections, which a user's servers log.
      world.sleep(SAMPLE_INTERVAL);
    }
    return missing;
  }

  private static boolean isStandbyWithoutStream(@Nullable ServerView view) {
    return view != null && view.role().equals(Optional.of(Role.REPLICA)) && !view.streaming();
  }

  /** A refusal counts only while all servers run: replicas start after the initialization. */
  private List<String> unanswered(Map<NodeName, ServerView> views) {
    List<String> missing = new ArrayList<>();
    Map<NodeName, SessionFailure> refused = new LinkedHashMap<>();
    views.forEach((node, view) -> {
      if (view.reach() != Reach.ANSWERED) {
        Optional<SessionFailure> failure =
            view.reach() == Reach.FAILED ? servers.loginFailure(node) : Optional.empty();
        failure
            .filter(each -> LoginRefusals.hint(each).isPresent())
            .ifPresent(each -> refused.put(node, each));
        missing.add(
            failure
                .map(each -> node + ": " + LoginRefusals.text(each))
                .orElse("PostgreSQL on " + node + " does not accept connections"));
      }
    });
    boolean allRun = refused.size() == missing.size();
    for (NodeName node : plan.nodes()) {
      refusals.check("log in to " + node, Optional.ofNullable(allRun ? refused.get(node) : null));
    }
    return missing;
  }

  private List<String> missingInCluster(
      ClusterView cluster, Map<NodeName, ServerView> views, SortedSet<NodeName> archiveFed) {
    if (cluster.leader().isEmpty() && probes.leaderSource() != LeaderSource.STORE) {
      return List.of("no node reports to be the primary");
    }
    List<String> missing = SteadyState.missingServers(plan, cluster, views, archiveFed);
    return missing.isEmpty() && plan.offers(Capability.MANAGED_SETTINGS)
        ? SteadyState.missingSynchronous(cluster, SteadyState.settledStandbys(plan, cluster))
        : missing;
  }

  private List<String> missingTables(
      NodeName leader, Map<NodeName, ServerView> views, SortedSet<NodeName> archiveFed) {
    if (created != null) {
      Map<NodeName, ServerView> streaming = new LinkedHashMap<>(views);
      streaming.keySet().removeAll(archiveFed);
      return SteadyStart.withoutTables(streaming, created);
    }
    String attempt = "create the workload's tables on " + leader;
    try {
      created = servers.createTables(leader, !archiveFed.isEmpty());
    } catch (SessionFailure e) {
      refusals.check(attempt, Optional.of(e));
      return List.of("could not " + attempt + ": " + LoginRefusals.text(e));
    }
    servers.chooseSensors();
    return List.of("the replicas have not replayed the creation of the workload's tables yet");
  }

  /** What differs from the expected state; empty once that is accepted. */
  private List<String> unexpected(
      ClusterView cluster, Map<NodeName, ServerView> views, SortedSet<NodeName> archiveFed) {
    NodeName leader = cluster.leader().orElseThrow();
    List<Routing> proxies = new ArrayList<>();
    for (NodeName proxy : plan.proxyNames()) {
      proxies.addAll(Routing.of(proxy, probes.proxy(proxy, PROBE_LIMIT), leader));
    }
    RouteSample sample = RouteSample.take(sessions, leader, plan.nodes().size(), plan.takesReads());
    refusals.check("write through the route", sample.failure());
    // A delayed replica does not have the tables yet.
    refusals.check(
        "read through the route", sample.readFailure().filter(e -> !e.error().equals("42P01")));
    written |= sample.writes().primary();
    Duration unchanged =
        unchangedFor(new Picture(leader, cluster.synchronousStandbys(), proxies, written));

    List<Routing> seen = new ArrayList<>(proxies);
    // Statistics are exact, whereas a few sessions may all land on one replica.
    sample.routing().stream()
        .filter(each -> each.isForWrites() || proxies.stream().allMatch(Routing::isForWrites))
        .forEach(seen::add);
    List<String> differences = differences(cluster, seen, sample);
    Map<NodeName, ServerView> restoring = new LinkedHashMap<>(views);
    restoring.keySet().retainAll(archiveFed);
    differences.addAll(
        SteadyStart.withoutTables(restoring, Optional.ofNullable(created).orElseThrow()));

    if (differences.isEmpty() && mayLackSynchronousKey(cluster, unchanged)) {
      return List.of("the synchronous standbys have only just been chosen");
    }
    if (!differences.isEmpty() && !isAccepted(sample, seen, unchanged)) {
      return differences;
    }
    result =
        new Result(
            new Baseline(cluster.synchronousStandbys().size(), archiveFed, seen, patience),
            differences.stream().map(text -> "the run begins although " + text).toList());
    return List.of();
  }

  private Duration unchangedFor(Picture now) {
    if (!now.equals(picture)) {
      picture = now;
      changed = world.monotonic();
    }
    return world.monotonic().since(changed);
  }

  private boolean mayLackSynchronousKey(ClusterView cluster, Duration unchanged) {
    return !plan.offers(Capability.MANAGED_SETTINGS)
        && (baseline.isEmpty() || probes.leaderSource() != LeaderSource.STORE)
        && !cluster.synchronousStandbys().isEmpty()
        && unchanged.compareTo(SYNCHRONOUS_KEY_DELAY) < 0;
  }

  private List<String> differences(ClusterView cluster, List<Routing> seen, RouteSample sample) {
    int synchronous =
        baseline
            .map(Baseline::synchronousStandbys)
            .orElseGet(() -> SteadyState.synchronousStandbys(plan, cluster));
    List<String> differences =
        new ArrayList<>(SteadyState.missingSynchronous(cluster, synchronous));
    List<Routing> expected =
        baseline
            .map(Baseline::routing)
            .orElseGet(() -> seen.stream().map(each -> usual(each, cluster)).toList());
    differences.addAll(Baseline.differences(expected, seen));
    if (!differences.isEmpty() || sample.writes().primary()) {
      sample.failure().ifPresent(e -> differences.add("writes fail: " + LoginRefusals.text(e)));
    }
    return differences;
  }

  /** Writes go to the primary alone, and reads to all replicas. */
  private Routing usual(Routing seen, ClusterView cluster) {
    if (seen.isForWrites()) {
      return new Routing(seen.via(), Event.PRIMARY, true, 0);
    }
    int readable = (int) cluster.streaming().stream().filter(plan.agent()::takesReads).count();
    // A driver or Pgpool-II chooses among the servers at random.
    return plan.readsIncludePrimary()
        ? new Routing(seen.via(), Event.REPLICAS, seen.primary(), Math.min(1, readable))
        : new Routing(seen.via(), Event.REPLICAS, false, readable);
  }

  /**
   * A route that takes no writes is accepted only if a proxy runs and chooses the wrong servers.
   *
   * @throws EnvironmentFailed if it keeps failing for another reason
   */
  private boolean isAccepted(RouteSample sample, List<Routing> seen, Duration unchanged) {
    if (unchanged.compareTo(patience) < 0) {
      return false;
    }
    boolean isMisrouted =
        sample.writes().replicas() > 0
            || seen.stream()
                .anyMatch(each ->
                    each.isForWrites() && !each.primary() && !each.via().equals(Link.CLIENTS));
    if (written || isMisrouted || sample.failure().isEmpty()) {
      return true;
    }
    boolean isOwn = plan.offers(Capability.MANAGED_SETTINGS) && plan.pooler().isEmpty();
    if (unchanged.compareTo(isOwn ? OWN_ROUTE_START : ROUTE_START) < 0) {
      return false;
    }
    SessionFailure failure = sample.failure().get();
    boolean isClosedWithoutAnswer = failure.error().matches("0800.|timeout");
    if (isClosedWithoutAnswer && !plan.proxyNames().isEmpty() && servers.routeListens()) {
      return true;
    }
    throw new EnvironmentFailed(
        "the cluster is healthy, but writes through the route fail: "
            + LoginRefusals.text(failure)
            + "; check the port for writes in the environment file, and the logs of the proxies");
  }
}
