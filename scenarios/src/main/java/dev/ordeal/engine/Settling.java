package dev.ordeal.engine;

import dev.ordeal.engine.StepResult.Missed;
import dev.ordeal.engine.StepResult.Unknown;
import dev.ordeal.environment.Waiting;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.running.Baseline;
import dev.ordeal.environment.running.Baseline.Routing;
import dev.ordeal.environment.running.Probes.ClusterView;
import dev.ordeal.environment.running.Probes.ProxyView;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Reach;
import dev.ordeal.names.NodeName;
import dev.ordeal.promises.Capability;
import dev.ordeal.world.DurationText;
import dev.ordeal.world.Moment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Waits until a healed environment has settled: there is a leader, every other node streams from
 * it, directly or in a cascade, the proxy routes writes to the leader alone and reads to all
 * others, and writes flow. An instance is used once.
 *
 * <p>A user's own proxies are compared with the {@link Baseline} instead. A difference only delays
 * the end: their configuration may treat nodes differently, and the promises judge it.
 */
final class Settling {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
  private static final Duration LIMIT = Duration.ofSeconds(1);
  private static final long RECENT_NS = Duration.ofSeconds(1).toNanos();

  private static final String NO_WRITES = "no write was acknowledged for a second";

  /**
   * Number of consecutive checks that must find nothing missing; one without answers is skipped.
   */
  private static final int STEADY_CHECKS = 5;

  private final RunContext run;
  private final TargetResolver resolver;
  private final boolean writesAreExpected;
  private final ArchiveReplay archiveReplay;

  /** What was missing, and in how many checks, in the order of first occurrence. */
  private final Map<String, Integer> missed = new LinkedHashMap<>();

  private int checks;
  private int steady;

  /** The checks that lacked an answer since the last one that found the environment unsettled. */
  private int unanswered;

  /** How the proxies differ from the baseline. */
  private List<String> differences = List.of();

  /** The nodes that the failed checks were about. */
  private final Set<NodeName> concerned = new LinkedHashSet<>();

  private Moment lastUnsettled;

  Settling(RunContext run, TargetResolver resolver, boolean writesAreExpected) {
    this.run = run;
    this.resolver = resolver;
    this.writesAreExpected = writesAreExpected;
    this.archiveReplay = new ArchiveReplay(run.environment().probes());
    this.lastUnsettled = run.world().monotonic();
  }

  /**
   * Waits for at most {@code limit}. A failure reports what was missing, and in how many of all
   * checks, which distinguishes intermittent from permanent conditions.
   */
  StepResult settle(Duration limit) {

    try (var waiting = Waiting.begin(run.world(), "the cluster to settle")) {
      run.interruption().await(() -> isSteady(waiting), POLL_INTERVAL, limit);
    }
    if (steady >= STEADY_CHECKS) {
      differences.forEach(text -> run.note("the routing differs from that at the start: " + text));
      return StepResult.met();
    }
    String detail = " within " + DurationText.of(limit) + ": " + missedCounts();
    // With the missing answers the environment might have passed enough checks.
    return steady + unanswered >= Math.min(STEADY_CHECKS, checks) && unanswered > 0
        ? new Unknown("could not confirm that the cluster settled" + detail, List.copyOf(concerned))
        : new Missed("not settled" + detail, List.copyOf(concerned));
  }

  private boolean isSteady(Waiting waiting) {
    checks++;
    switch (check()) {
      case StepResult.Met _ -> {
        steady++;
        waiting.detail(String.join("; ", differences));
      }
      case Missed(String detail, var nodes) -> {
        concerned.addAll(nodes);
        steady = 0;
        unanswered = 0;
        lastUnsettled = run.world().monotonic();
        missed.merge(detail, 1, Integer::sum);
        waiting.detail(detail);
      }
      case Unknown(String detail, var nodes) -> {
        concerned.addAll(nodes);
        unanswered++;
        missed.merge(detail, 1, Integer::sum);
        waiting.detail(detail);
      }
    }
    return steady >= STEADY_CHECKS && (differences.isEmpty() || isPatienceOver());
  }

  private boolean isPatienceOver() {
    Duration patience = baseline().map(Baseline::patience).orElse(Duration.ZERO);
    return run.world().monotonic().since(lastUnsettled).compareTo(patience) >= 0;
  }

  private String missedCounts() {
    String counts =
        missed.entrySet().stream()
            .map(
                entry -> entry.getKey() + " (in " + entry.getValue() + " of " + checks + " checks)")
            .collect(Collectors.joining(", "));
    return steady == 0 ? counts : counts + "; the last " + steady + " checks passed";
  }

  private StepResult check() {
    StepResult members = checkMembers();
    boolean flowing = run.acknowledgements().anySince(run.nowNs() - RECENT_NS);
    if (flowing || !writesAreExpected) {
      return members;
    }
    // The clients show that the environment has not settled, whatever the probes have missed.
    return switch (members) {
      case StepResult.Met _ -> new Missed(NO_WRITES);
      case Missed missing -> missing;
      case Unknown(String detail, var nodes) -> new Missed(detail + ", and " + NO_WRITES, nodes);
    };
  }

  private StepResult checkMembers() {
    ClusterView cluster = resolver.cluster();
    if (cluster.unknown().leader()) {
      List<NodeName> silent = cluster.unknown().standbys();
      if (silent.isEmpty()) {
        return new Unknown("the leader key cannot be read from the store");
      }
      Optional<NodeName> running = silent.stream().filter(node -> !isDown(node)).findFirst();
      NodeName named = running.orElse(silent.getFirst());
      String detail = "no node reports to be the leader, and " + named + " is silent";
      return running.isEmpty() ? new Missed(detail, named) : new Unknown(detail, named);
    }
    if (cluster.leader().isEmpty()) {
      return new Missed("no node holds the leader key");
    }
    NodeName leader = cluster.leader().get();
    if (!cluster.answered()) {
      String detail = leader + " holds the leader key, but its server does not answer";
      return resolver.isKnownDown(leader)
          ? new Missed(detail, leader)
          : new Unknown(detail + " in time", leader);
    }
    List<NodeName> others = plan().nodes().stream().filter(node -> !node.equals(leader)).toList();
    List<NodeName> silent = cluster.unknown().standbys();
    List<NodeName> rest =
        others.stream().filter(node -> !cluster.streaming().contains(node)).toList();
    for (NodeName node : rest) {
      if (!isArchiveFed(node)) {
        return silent.isEmpty()
            ? new Missed(node + " does not stream from " + leader, node, leader)
            : new Unknown("the server of " + silent.getFirst() + unconfirmed(), silent.getFirst());
      }
    }
    for (NodeName node : rest) {
      StepResult replay = archiveReplay.check(node, leader);
      if (!replay.isMet()) {
        return replay;
      }
    }
    return checkRoutes(leader, others);
  }

  /** A standby of a copy may also answer, but hide its status. */
  private String unconfirmed() {
    return !plan().offers(Capability.FULL_ACCESS)
        ? " does not show in time whether it streams"
        : " does not answer in time";
  }

  /** Whether a silent node certainly does not serve as the leader. */
  private boolean isDown(NodeName node) {
    return resolver.isHalted(node)
        || run.environment().probes().server(node, LIMIT).reach() == Reach.REFUSED;
  }

  private boolean isArchiveFed(NodeName node) {
    return baseline().filter(start -> start.archiveFed().contains(node)).isPresent();
  }

  private StepResult checkRoutes(NodeName leader, List<NodeName> others) {
    Optional<Baseline> baseline = baseline();
    if (baseline.isPresent()) {
      List<Routing> routing = new ArrayList<>();
      for (NodeName proxy : plan().proxyNames()) {
        routing.addAll(Routing.of(proxy, run.environment().probes().proxy(proxy, LIMIT), leader));
      }
      differences = baseline.get().differencesOfProxies(routing);
      return StepResult.met();
    }
    for (NodeName proxy : plan().proxyNames()) {
      StepResult result = checkProxy(proxy, leader, others);
      if (result instanceof Missed || result instanceof Unknown) {
        return result;
      }
    }
    return StepResult.met();
  }

  private StepResult checkProxy(NodeName proxy, NodeName leader, List<NodeName> others) {
    ProxyView view = run.environment().probes().proxy(proxy, LIMIT);
    if (view.reach() != Reach.ANSWERED) {
      String detail = "the proxy does not answer";
      return view.reach() == Reach.REFUSED ? new Missed(detail) : new Unknown(detail);
    }
    if (!view.up(Event.PRIMARY).contains(leader)) {
      return new Missed("the proxy does not route writes to " + leader, leader);
    }
    for (NodeName node : plan().takesReads() ? others : List.<NodeName>of()) {
      if (plan().agent().takesReads(node) && !view.up(Event.REPLICAS).contains(node)) {
        return new Missed("the proxy does not route reads to " + node, node);
      }
    }
    return StepResult.met();
  }

  private Optional<Baseline> baseline() {
    return run.environment().baseline();
  }

  private EnvironmentPlan plan() {
    return run.environment().plan();
  }
}
