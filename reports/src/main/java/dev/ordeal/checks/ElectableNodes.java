package dev.ordeal.checks;

import dev.ordeal.analysis.Run;
import dev.ordeal.evidence.ClientOutcome;
import dev.ordeal.evidence.ElectionFacts;
import dev.ordeal.evidence.ElectionFacts.Keys;
import dev.ordeal.evidence.ElectionFacts.Node;
import dev.ordeal.evidence.ElectionFacts.State;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.OperationKind;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Follows the samples of a run in order, and finds a node that could be elected by the rules of
 * {@link LeaderWhenPossible}.
 */
final class ElectableNodes {
  private static final Set<String> CHANGING_KEYS =
      Set.of("delete-keys", "write-key", "store-snapshot");

  /** In this time a primary that reaches the store has written its keys again. */
  private static final Duration REPAIR = Duration.ofSeconds(5);

  private final Run run;
  private final Deque<Event.ClientOperation> laterWrites;

  /** The highest number of each writer. */
  private final Map<String, Long> acknowledged = new HashMap<>();

  private long previousNs;
  private long withoutReadyPrimaryNs;
  private long keysRepairedUpToNs;
  private boolean wasAlwaysStrict = true;
  private List<String> lastPrimaries = List.of();
  private List<String> unfenced = List.of();

  /** {@code reason} is a clause that says why it is known to be fit. */
  record Candidate(String node, String reason) {}

  ElectableNodes(Run run) {
    this.run = run;
    this.laterWrites =
        run.operations().stream()
            .filter(o -> o.kind() == OperationKind.APPEND && o.outcome() == ClientOutcome.OK)
            .sorted(Comparator.comparingLong(Event::atNs))
            .collect(Collectors.toCollection(ArrayDeque::new));
  }

  /** Empty if a primary runs, or if the cluster may be right to wait. */
  Optional<Candidate> candidateAt(Event.ElectionSample sample) {
    advanceTo(sample);
    ElectionFacts facts = sample.facts();
    List<Node> ready = inState(facts, State.READY);
    if (!facts.primaries().isEmpty()
        || facts.keys().isEmpty()
        || facts.settings().paused()
        || facts.settings().standbyCluster()
        || !unfenced.isEmpty()
        || !inState(facts, State.HINDERED).isEmpty()
        || !ready.stream().allMatch(node -> node.peers().containsAll(names(ready)))
        || (wereKeysChanged(sample.atNs()) && ready.size() < facts.nodes().size())) {
      return Optional.empty();
    }
    Keys keys = facts.keys().get();
    return ready.stream()
        .filter(node -> isAllowed(node, facts, keys))
        .flatMap(node ->
            (facts.settings().synchronous()
                    ? proof(node, facts, keys, wereKeysChanged(sample.atNs()))
                    : lag(node, facts, keys))
                .map(reason -> new Candidate(node.name(), reason)).stream())
        .findFirst();
  }

  private void advanceTo(Event.ElectionSample sample) {
    long nowNs = sample.atNs();
    ElectionFacts facts = sample.facts();
    while (!laterWrites.isEmpty() && laterWrites.getFirst().atNs() <= nowNs) {
      Event.ClientOperation write = laterWrites.removeFirst();
      write.value().ifPresent(number -> acknowledged.merge(write.key(), number, Math::max));
    }
    List<String> ready = facts.keys().isPresent() ? names(inState(facts, State.READY)) : List.of();
    if (facts.primaries().size() == 1 && ready.containsAll(facts.primaries())) {
      if (nowNs - withoutReadyPrimaryNs > REPAIR.toNanos()) {
        keysRepairedUpToNs = nowNs - REPAIR.toNanos();
      }
    } else {
      withoutReadyPrimaryNs = nowNs;
    }
    wasAlwaysStrict &= facts.settings().synchronous() && facts.settings().strict();
    // For all that the others know, a holder of the key has completed its promotion.
    lastPrimaries =
        facts.primaries().isEmpty()
            ? run.leaders().at(nowNs).map(List::of).orElse(lastPrimaries)
            : facts.primaries();
    unfenced =
        facts.settings().paused() || wasInMaintenance(nowNs)
            ? lastPrimaries
            : unfenced.stream()
                .filter(node -> lastPrimaries.contains(node) && !ready.contains(node))
                .toList();
    previousNs = nowNs;
  }

  /** Maintenance mode may begin and end between two samples. */
  private boolean wasInMaintenance(long nowNs) {
    return run.faults().stream()
        .anyMatch(f -> f.fault().equals("maintenance") && f.inForce(previousNs, nowNs, 0));
  }

  private boolean wereKeysChanged(long nowNs) {
    return run.faults().stream()
        .anyMatch(
            f -> CHANGING_KEYS.contains(f.fault()) && f.inForce(keysRepairedUpToNs, nowNs, 0));
  }

  private static boolean isAllowed(Node node, ElectionFacts facts, Keys keys) {
    return node.mayLead()
        && !node.wal().diverged()
        && (keys.failsafe().isEmpty() || keys.failsafe().contains(node.name()))
        && (!facts.settings().checkTimeline() || isOnLatestTimeline(node, facts));
  }

  private static Optional<String> lag(Node node, ElectionFacts facts, Keys keys) {
    long leader =
        keys.position()
            .orElseGet(
                () -> facts.nodes().stream().mapToLong(each -> each.wal().end()).max().orElse(0));
    return Optional.of("it is within the lag limit")
        .filter(_ -> leader - node.wal().end() <= facts.settings().maximumLag());
  }

  private Optional<String> proof(Node node, ElectionFacts facts, Keys keys, boolean keysChanged) {
    List<Node> voters =
        inState(facts, State.READY).stream()
            .filter(each -> keys.syncStandbys().contains(each.name()))
            .toList();
    if (!keysChanged
        && voters.contains(node)
        && voters.size() > keys.quorum()
        && voters.stream().anyMatch(this::hasEveryWrite)
        && voters.stream()
            .allMatch(voter ->
                voter.wal().end() <= node.wal().end() || node.sources().contains(voter.name()))) {
      return Optional.of(
          "sync lists it, and the listed standbys that run have every acknowledged write");
    }
    if (!hasEveryWrite(node)) {
      return Optional.empty();
    }
    if (!keysChanged && keys.syncLeader().equals(Optional.of(node.name()))) {
      return Optional.of("sync names it as the leader, and it has every acknowledged write");
    }
    List<String> absent = names(inState(facts, State.ABSENT));
    boolean allWitnessesRun =
        absent.isEmpty()
            || (wasAlwaysStrict
                && keys.syncStandbys().isEmpty()
                && absent.equals(keys.syncLeader().stream().toList()));
    return Optional.of("it has the most WAL, and every node that can have confirmed a write runs")
        .filter(_ -> allWitnessesRun && hasMostWal(node, facts));
  }

  private boolean hasEveryWrite(Node node) {
    return acknowledged.entrySet().stream()
        .allMatch(last -> node.wal().rows().getOrDefault(last.getKey(), -1L) >= last.getValue());
  }

  private static boolean hasMostWal(Node node, ElectionFacts facts) {
    return isOnLatestTimeline(node, facts)
        && inState(facts, State.READY).stream()
            .allMatch(other -> other.wal().diverged() || other.wal().end() <= node.wal().end());
  }

  private static boolean isOnLatestTimeline(Node node, ElectionFacts facts) {
    return facts.nodes().stream()
        .allMatch(other -> other.wal().timeline() <= node.wal().timeline());
  }

  private static List<Node> inState(ElectionFacts facts, State state) {
    return facts.nodes().stream().filter(node -> node.state() == state).toList();
  }

  private static List<String> names(List<Node> nodes) {
    return nodes.stream().map(Node::name).toList();
  }
}
