package dev.ordeal.engine;

import dev.ordeal.environment.fault.DeleteKeys.Keys;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.FaultMark;
import dev.ordeal.names.NodeName;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the leader at the start of each fault and operation. After a second change of leader,
 * "another node" means a node other than the second leader.
 */
final class LeaderHistory implements Consumer<Event> {
  private static final Set<String> LEADER_CHANGES = Set.of("switchover", "failover");
  private static final Set<String> LEADER_KEY = Set.of(Keys.ALL.words(), Keys.LEADER.words());

  private final TreeMap<Integer, Started> started = new TreeMap<>();
  private final Set<Integer> applied = new HashSet<>();
  private final List<Disturbance> disturbances = new ArrayList<>();
  private @Nullable NodeName latest;
  private @Nullable NodeName first;
  private int keyChanges;
  private Optional<String> watched = Optional.empty();

  /**
   * A fault or an operation.
   *
   * @param leader the leader at that time
   * @param affectsLeader whether it affected that node or the leader key
   */
  private record Started(NodeName leader, boolean affectsLeader) {}

  private record Disturbance(Event.FaultMarked request, boolean affectsLeader) {}

  /** Whether a fault or operation since then has concerned the member, the leader or every node. */
  synchronized boolean wasDisturbed(
      NodeName member, long sinceNs, Predicate<Event.FaultMarked> counts) {
    return disturbances.stream()
        .filter(each -> each.request.atNs() >= sinceNs && counts.test(each.request))
        .anyMatch(each ->
            each.affectsLeader
                || each.request.targets().isEmpty()
                || affects(each.request, member));
  }

  /** Notes that the node holds the leader key. */
  synchronized void leaderSeen(NodeName node) {
    latest = node;
  }

  /** Remembers the current leader as the first one; called before any fault. */
  synchronized void rememberFirst() {
    first = latest;
  }

  /** Whether the evidence names this node as the present leader. */
  synchronized boolean isRecorded(NodeName leader) {
    return watched.equals(Optional.of(leader.value()));
  }

  /** How often the watch has reported the leader key. */
  synchronized int keyChanges() {
    return keyChanges;
  }

  synchronized Optional<NodeName> first() {
    return Optional.ofNullable(first);
  }

  /** The leader that a fault or operation last affected; the first leader if none did. */
  synchronized Optional<NodeName> leaderLastAffected() {
    return latest(Started::affectsLeader);
  }

  /** The leader when the latest fault or operation began, whatever its target. */
  synchronized Optional<NodeName> leaderAtLatestStart() {
    return latest(_ -> true);
  }

  private Optional<NodeName> latest(Predicate<Started> wanted) {
    return started.descendingMap().values().stream()
        .filter(wanted)
        .findFirst()
        .map(Started::leader)
        .or(this::first);
  }

  @Override
  public synchronized void accept(Event event) {
    switch (event) {
      case Event.LeaderKeyChanged key -> {
        keyChanges++;
        watched = key.leader();
        key.leader().map(NodeName::new).ifPresent(this::leaderSeen);
      }
      case Event.FaultMarked mark -> marked(mark);
      default -> {}
    }
  }

  private void marked(Event.FaultMarked mark) {
    if (mark.mark() == FaultMark.ASKED) {
      disturbances.add(new Disturbance(mark, latest != null && affects(mark, latest)));
    }
    if (mark.mark() == FaultMark.ASKED && latest != null) {
      started.put(mark.id(), new Started(latest, affects(mark, latest)));
    } else if (mark.mark() == FaultMark.APPLIED) {
      applied.add(mark.id());
    } else if (!applied.contains(mark.id())) {
      // The fault or operation was refused or skipped.
      started.remove(mark.id());
    }
  }

  private static boolean affects(Event.FaultMarked mark, NodeName leader) {
    return LEADER_CHANGES.contains(mark.fault())
        || mark.targets().stream()
            .anyMatch(target ->
                LEADER_KEY.contains(target)
                    || Arrays.asList(target.split("[ /:]|->", -1)).contains(leader.value()));
  }
}
