package dev.ordeal.explore;

import static dev.ordeal.explore.RandomSteps.group;

import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.promises.Capability;
import dev.ordeal.yaml.Quantity;
import java.time.Duration;
import java.util.List;

/**
 * Steps and times for the random schedules in which a leader must be elected while faults stay in
 * force.
 */
final class ElectionSteps {
  /** Patroni's lowest {@code ttl}, which applies while a member of another product exists. */
  private static final Duration FOREIGN_LEASE = Duration.ofSeconds(20);

  /** For starts, crash recovery and the retransmissions of TCP. */
  private static final Duration MARGIN = Duration.ofSeconds(10);

  private ElectionSteps() {}

  /** The bound of {@code leader-when-possible}. */
  static Duration bound(EnvironmentPlan plan, List<DraftStep> steps) {
    Duration lease = plan.agent().timeToLive();
    boolean isRaised =
        steps.stream().anyMatch(KeysWritten::writesMember) && lease.compareTo(FOREIGN_LEASE) < 0;
    // One lease to expire, one for the takeover delay, and one after a failed promotion.
    return (isRaised ? FOREIGN_LEASE : lease).multipliedBy(3).plus(MARGIN);
  }

  /** Lets nothing happen for longer than the bound, once the last leader's lease has expired. */
  static DraftStep calm(RandomSteps randomSteps) {
    EnvironmentPlan plan = randomSteps.plan();
    Duration time = bound(plan, List.of()).plus(plan.agent().timeToLive());
    return DraftStep.waiting(time.toSeconds() + randomSteps.between(3, 8));
  }

  static boolean endsWithCalm(EnvironmentPlan plan, List<DraftStep> steps) {
    DraftStep last = steps.getLast();
    return last.verb().equals("wait")
        && Quantity.duration(last.meaning().toString()).orElseThrow().compareTo(bound(plan, steps))
            > 0;
  }

  /** The node fails in a random way, and stays so until the end of the schedule. */
  static List<DraftStep> failure(Duration after, String node, RandomSteps randomSteps) {
    return switch (randomSteps.between(1, 8)) {
      case 1 -> List.of(DraftStep.once(after, "kill", node));
      case 2 -> List.of(DraftStep.once(after, "stop", node));
      case 3 -> List.of(isolation(after, node));
      case 4 ->
          // Its agent goes on answering the other agents.
          List.of(
              DraftStep.once(
                  after,
                  "cut",
                  SuspectedLeader.cut(node, SuspectedLeader.STORE, randomSteps, "dcs")),
              refusal(node, "starts"),
              DraftStep.once(randomSteps.soon(), "kill", group("server", node)));
      default -> List.of(DraftStep.once(after, "power-off", node));
    };
  }

  static DraftStep isolation(Duration after, String node) {
    return DraftStep.once(
        after, "cut", group("between", node, "and", "everything-else", "by", "silence"));
  }

  /** The agent of the node can make none of these calls. */
  static DraftStep refusal(String node, String calls) {
    return DraftStep.once(
        Duration.ZERO,
        DraftStep.DISTURB_CALLS,
        group("node", node, "share", "100%", "only", calls));
  }

  /** The leader's replication to {@code standbys} is cut until the end of the schedule. */
  static DraftStep replicationCut(Duration after, String standbys, RandomSteps randomSteps) {
    return DraftStep.once(
        after, "cut", SuspectedLeader.cut("leader", standbys, randomSteps, "postgresql"));
  }

  /** A replica; with synchronous replication often one that commits wait for. */
  static String standby(RandomSteps randomSteps) {
    return randomSteps.plan().offers(Capability.SYNCHRONOUS_MODE)
            && randomSteps.random().nextBoolean()
        ? "synchronous-standby"
        : "any-replica";
  }
}
