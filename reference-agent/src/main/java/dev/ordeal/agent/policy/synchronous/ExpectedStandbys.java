package dev.ordeal.agent.policy.synchronous;

import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.MemberRole;
import dev.ordeal.agent.policy.model.Observation;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The standbys that a server waits for from its first commit as a primary. Pure.
 *
 * <p>A standby already has them in {@code synchronous_standby_names}. However it is promoted, it
 * then acknowledges nothing until another node follows it, and the names need no reload by a
 * checkpointer that is busy after the promotion.
 */
public final class ExpectedStandbys {
  /** How long a new primary waits for its first standby before it commits on its own. */
  private static final Duration ARRIVAL = Duration.ofSeconds(2);

  /** The longest delay of the checkpoint after a promotion. */
  private static final Duration CHECKPOINT_DELAY = Duration.ofSeconds(5);

  private ExpectedStandbys() {}

  /** What a standby has to change in order to have {@link #names}. */
  public static List<Action> onStandby(Observation seen) {
    if (!seen.settings().isSynchronous()) {
      return List.of();
    }
    String wanted = names(seen).toString();
    return wanted.equals(seen.server().replication().synchronousNames())
        ? List.of()
        : List.of(new Action.SetSynchronousNames(wanted));
  }

  /**
   * The value for the moment of a promotion. It is empty if no standby would remain, as with two
   * nodes: emptying it later would block commits until the checkpointer has reloaded.
   */
  static SynchronousNames names(Observation seen) {
    return SynchronousNames.of(seen.settings(), members(seen));
  }

  static List<Member> members(Observation seen) {
    return SynchronousCandidates.choose(
        seen.settings(),
        followers(seen)
            .filter(
                member -> !seen.store().isLeader(member.name()) && !wasLeader(seen, member.name()))
            .sorted(
                Comparator.comparing((Member member) -> member.tags().noFailover())
                    .thenComparingLong(member -> -member.tags().syncPriority())
                    .thenComparing(Member::name))
            .toList());
  }

  /** The member key of a leader that failed during its promotion still describes a replica. */
  private static boolean wasLeader(Observation seen, String name) {
    return seen.store().sync().leader().filter(name::equalsIgnoreCase).isPresent();
  }

  /** Members that would connect at once. Under Patroni a standby retries only every 5 s. */
  private static Stream<Member> followers(Observation seen) {
    return seen.store().membersBut(seen.me()).stream()
        .filter(member -> member.isReferenceAgent() && member.isRunning())
        .filter(member -> member.role() == MemberRole.REPLICA)
        .filter(member -> !member.tags().noSync() && !member.tags().noStream())
        .filter(member -> member.tags().replicateFrom().isEmpty());
  }

  /** Whether a primary that was just promoted or started keeps its names, with no standby yet. */
  static boolean areAwaited(Observation seen) {
    return isNewerThan(seen, ARRIVAL)
        && SynchronousCandidates.of(seen).isEmpty()
        && followers(seen).map(Member::name).anyMatch(named(seen)::contains);
  }

  /**
   * Whether the checkpoint after a promotion has to wait, because the checkpointer may be needed
   * for a reload. Commits or the key {@code sync} would otherwise wait for the whole checkpoint.
   */
  public static boolean delayCheckpoint(Observation seen) {
    return seen.settings().isSynchronous()
        && isNewerThan(seen, CHECKPOINT_DELAY)
        && (seen.store().sync().standbys().isEmpty()
            || !named(seen).containsAll(seen.store().sync().standbys()))
        && (!named(seen).isEmpty()
            || !SynchronousCandidates.of(seen).isEmpty()
            || seen.server().replication().namesEffectiveAt().isEmpty());
  }

  private static Set<String> named(Observation seen) {
    return SynchronousPlanner.present(seen).names();
  }

  private static boolean isNewerThan(Observation seen, Duration age) {
    return seen.server().isPrimary()
        && seen.now()
            .isBefore(seen.memory().synchronous().primarySince().orElse(seen.now()).plus(age));
  }
}
