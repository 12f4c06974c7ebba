package dev.ordeal.explore;

import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.promises.Capability;
import java.util.random.RandomGenerator;

/**
 * Chooses among the kinds of random schedule that exist from version 4 of the generator on. Most
 * end with a long calm under faults.
 */
final class CalmSchedules {
  private static final int KIND_CASES = 22;
  private static final int LONGEST_INTERVAL_SECONDS = 20;

  private CalmSchedules() {}

  static ScheduleKind kind(RandomGenerator random, EnvironmentPlan plan) {
    boolean isSynchronous = plan.offers(Capability.SYNCHRONOUS_MODE);
    return switch (random.nextInt(KIND_CASES)) {
      case 0, 1 -> new LastingFaults(new RandomFaults());
      case 2 ->
          new LastingFaults(
              random.nextBoolean() ? new FaultsDuringOperations() : new SuccessiveLeaderFailures());
      case 3, 4 -> new ScheduledOperations();
      case 5, 6, 7 -> new MaintenanceInPartitions();
      case 8, 9 -> new AbandonedPromotions();
      case 10, 11, 12 -> new KeysLostWithoutPrimary();
      case 13, 14 ->
          isSynchronous ? new ForeignConfirmations() : new LaggingCandidate(random.nextBoolean());
      case 15, 16 ->
          new ConsumedSlot(underConsumer(random), random.nextInt(1, LONGEST_INTERVAL_SECONDS));
      default -> new LeaderStaysAway();
    };
  }

  /** Kinds that keep the usual promises, and after which the consumer has time to read. */
  private static ScheduleKind underConsumer(RandomGenerator random) {
    return switch (random.nextInt(3)) {
      case 0 -> new LeaderStaysAway();
      case 1 -> new LastingFaults(new FaultsDuringOperations());
      default -> new LastingFaults(new SuccessiveLeaderFailures());
    };
  }
}
