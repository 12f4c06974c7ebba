package dev.ordeal.agent.cycle;

import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.Job;
import dev.ordeal.agent.policy.model.MemberRole;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.agent.policy.model.Tags;
import dev.ordeal.names.Role;
import dev.ordeal.world.Moment;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;

/**
 * This node's published state, from which the REST API answers without querying the server.
 * Replaced in every cycle and whenever the server's process ends.
 *
 * @param store as last read; absent before the first read
 * @param diverged whether the server's WAL is known to have diverged from the leader's
 * @param role the role in the member key; remembered while the server does not answer
 */
public record NodeSnapshot(
    DynamicSettings settings,
    Tags tags,
    Optional<StoreView> store,
    StoreRead storeRead,
    Server server,
    boolean diverged,
    MemberRole role,
    Leadership leadership,
    Optional<Job> job,
    Restarts restarts,
    LastCycle lastCycle) {

  /**
   * The last read of the store.
   *
   * @param succeeded whether the last attempt did
   * @param wallClock when it was last read, for {@code dcs_last_seen}
   * @param at the same on the monotonic clock: a view older than {@code ttl} is not used
   */
  public record StoreRead(boolean succeeded, Instant wallClock, Moment at) {
    StoreRead unreachable() {
      return new StoreRead(false, wallClock, at);
    }
  }

  /**
   * Whether this node is the leader, and whether it may be.
   *
   * @param until until when it counts as leader; absent if it is not the leader
   * @param failsafeActive whether it leads without the store because all members agreed
   * @param withoutFastFailover why the lease decides although {@code fast_failover} is on
   * @param lostSlots see {@link Postgres#lostSlots}
   */
  public record Leadership(
      Optional<Moment> until,
      boolean failsafeActive,
      boolean watchdogFailed,
      Optional<String> withoutFastFailover,
      SortedSet<String> lostSlots) {
    Leadership suspended() {
      return new Leadership(
          Optional.empty(), failsafeActive, watchdogFailed, withoutFastFailover, lostSlots);
    }
  }

  /**
   * Pending and scheduled restarts.
   *
   * @param pending parameter that needs one → {@code old_value}, {@code new_value}
   */
  public record Restarts(
      Map<String, Map<String, String>> pending, Optional<ScheduledRestart> scheduled) {}

  /**
   * The last cycle.
   *
   * @param ended for {@code /liveness}
   * @param rule rule of its decision
   */
  public record LastCycle(Moment ended, String rule, String reason) {}

  /**
   * A scheduled restart.
   *
   * @param filters as requested: {@code role}, {@code postgres_version}, {@code restart_pending},
   *     {@code timeout}
   */
  public record ScheduledRestart(
      Instant schedule, String postmasterStartTime, Map<String, Object> filters) {
    /** The value in the member key. */
    Map<String, Object> written() {
      Map<String, Object> written = new LinkedHashMap<>();
      written.put("schedule", Timestamps.iso(schedule));
      written.put("postmaster_start_time", postmasterStartTime);
      written.putAll(filters);
      return written;
    }
  }

  public boolean leads(Moment now) {
    return leadership.until.filter(now::isBefore).isPresent();
  }

  /** The role of the server by a newer status of it. */
  MemberRole roleOf(ServerStatus status) {
    if (status.role() == Role.PRIMARY) {
      return MemberRole.PRIMARY;
    }
    return role == MemberRole.STANDBY_LEADER ? role : MemberRole.REPLICA;
  }

  boolean isRestartPending() {
    return !restarts.pending.isEmpty();
  }

  /** Whether the server is being demoted. */
  public boolean isSteppingDown() {
    return job.filter(work -> work.kind() == Job.Kind.DEMOTE).isPresent();
  }
}
