package dev.ordeal.engine;

import dev.ordeal.engine.StepResult.Missed;
import dev.ordeal.engine.StepResult.Unknown;
import dev.ordeal.environment.running.Probes.ClusterView;
import dev.ordeal.language.StepAction.Expectation;
import dev.ordeal.language.StepAction.Expectation.Holder;
import dev.ordeal.names.NodeName;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Evaluates the conditions that steps wait for. */
record Expectations(RunContext run, TargetResolver resolver) {
  private static final long QUIET_NS = Duration.ofSeconds(1).toNanos();
  private static final StepResult NO_LEADER = new Missed("no node held the leader key");
  private static final StepResult KEY_NOT_READ =
      new Unknown("the leader key could not be read from the store");
  private static final StepResult NO_EARLIER_LEADER =
      new Unknown("no earlier leader was observed for comparison");

  /**
   * The condition to poll from {@code sinceNs} on.
   *
   * @throws UnresolvedTarget when no running member matches the target
   */
  Condition condition(Expectation expectation, long sinceNs) throws UnresolvedTarget {
    return switch (expectation) {
      case Expectation.LeaderIs leader -> leader(leader);
      case Expectation.Writes writes ->
          writes.flowing()
              ? () ->
                  observed(
                      run.acknowledgements().latestScheduledNs() >= sinceNs,
                      "no write was acknowledged")
              : () -> observed(areQuiet(sinceNs), "writes were still acknowledged");
      case Expectation.Streaming streaming -> () -> streaming(streaming.replicas());
    };
  }

  /** A state that a step waits for. */
  interface Condition {
    /** Checks once. */
    StepResult check();
  }

  private static StepResult observed(boolean isMet, String otherwise, NodeName... nodes) {
    return isMet ? StepResult.met() : new Missed(otherwise, nodes);
  }

  private boolean areQuiet(long sinceNs) {
    long now = run.nowNs();
    return now - sinceNs >= QUIET_NS && !run.acknowledgements().anySince(now - QUIET_NS);
  }

  private StepResult streaming(int wanted) {
    ClusterView cluster = resolver.cluster();
    int found = cluster.streaming().size();
    if (found >= wanted) {
      return StepResult.met();
    }
    if (cluster.unknown().leader()) {
      return KEY_NOT_READ;
    }
    if (!cluster.answered()) {
      return cluster.leader().map(this::silentLeader).orElse(NO_LEADER);
    }
    return cluster.unknown().standbys().stream()
        .filter(node -> !resolver.isUnderFault(node))
        .findFirst()
        .<StepResult>map(
            node -> new Unknown("the server of " + node + " did not answer in time", node))
        .orElse(new Missed(found + " replicas were streaming"));
  }

  private StepResult silentLeader(NodeName leader) {
    String detail = leader + " held the leader key, but its server did not answer";
    return resolver.isKnownDown(leader)
        ? new Missed(detail, leader)
        : new Unknown(detail + " in time", leader);
  }

  /**
   * Without a readable store, a silent node may or may not hold the key. That no other node has
   * taken over is certain only if none of the silent ones can have.
   *
   * @param silent the nodes that did not report whether they are the leader
   * @param cannotTakeOver true for the former leader, and for a node that does not run
   */
  static StepResult unknownLeader(
      Holder expected, List<NodeName> silent, Predicate<NodeName> cannotTakeOver) {
    if (silent.isEmpty()) {
      return KEY_NOT_READ;
    }
    Optional<NodeName> candidate = silent.stream().filter(cannotTakeOver.negate()).findFirst();
    NodeName named = candidate.orElse(silent.getFirst());
    return expected == Holder.ANOTHER_NODE && candidate.isEmpty()
        ? new Missed("no other node reported to be the leader")
        : new Unknown(named + " did not report whether it is the leader", named);
  }

  private boolean cannotTakeOver(NodeName node) {
    return run.leaders().leaderLastAffected().equals(Optional.of(node)) || resolver.isHalted(node);
  }

  private Condition leader(Expectation.LeaderIs expectation) throws UnresolvedTarget {
    List<NodeName> named =
        expectation.target().isPresent() ? resolver.nodes(expectation.target().get()) : List.of();
    return () -> {
      ClusterView cluster = resolver.cluster();
      if (cluster.unknown().leader()) {
        return unknownLeader(
            expectation.holder(), cluster.unknown().standbys(), this::cannotTakeOver);
      }
      if (cluster.leader().isEmpty()) {
        return expectation.holder() == Holder.NOBODY ? StepResult.met() : NO_LEADER;
      }
      NodeName leader = cluster.leader().get();
      String held = leader + " held the leader key";
      return switch (expectation.holder()) {
        case ANOTHER_NODE -> {
          StepResult result =
              run.leaders()
                  .leaderLastAffected()
                  .map(earlier -> observed(!earlier.equals(leader), held, leader))
                  .orElse(NO_EARLIER_LEADER);
          // The leader key of a node that has just died stays in the store until its lease expires.
          yield result.isMet() && !cluster.answered() ? silentLeader(leader) : result;
        }
        case THE_SAME_NODE ->
            run.leaders()
                .leaderAtLatestStart()
                .map(earlier -> observed(earlier.equals(leader), held, leader))
                .orElse(NO_EARLIER_LEADER);
        case NOBODY -> new Missed(held, leader);
        case TARGET -> observed(named.contains(leader), held, leader);
      };
    };
  }
}
