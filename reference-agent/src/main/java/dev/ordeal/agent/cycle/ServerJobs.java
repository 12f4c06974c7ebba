package dev.ordeal.agent.cycle;

import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.ClusterStatus;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.MemberRole;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.StopMode;
import dev.ordeal.agent.policy.model.Upstream;
import dev.ordeal.agent.policy.replication.SlotNames;
import dev.ordeal.names.Lsn;
import dev.ordeal.world.TaskGroup;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** The work of jobs, which takes longer than a cycle may. */
final class ServerJobs {
  static final Duration START_LIMIT = Duration.ofDays(1);
  private static final Duration REPLACED_JOBS = Duration.ofSeconds(10);
  static final String NO_WATCHDOG = "the watchdog could not be activated";
  private static final Duration STOP_REPLICA = Duration.ofSeconds(10);

  private final AgentParts parts;
  private final TaskGroup group;
  private final CycleChannel cycle;
  private final RoleListener listener;
  private final Rejoin rejoin;
  private final RepairBackoff replacements;
  private final BoundedWrite names;

  /**
   * Called at once when the server's role changes, without waiting for the next cycle.
   *
   * @param steppingDown the server is about to be stopped for another leader; health checks of
   *     proxies can fail from now on
   * @param demoted the server accepts no more writes; called before the key is released, so that no
   *     peer sees a primary together with a free key
   * @param primary the server runs as a primary
   */
  record RoleListener(Runnable steppingDown, Runnable demoted, Runnable primary) {}

  ServerJobs(AgentParts parts, TaskGroup group, CycleChannel cycle, RoleListener listener) {
    this.listener = listener;
    this.parts = parts;
    this.group = group;
    this.cycle = cycle;
    this.replacements = new RepairBackoff(parts.world());
    this.names = new BoundedWrite(group, "synchronous_standby_names");
    this.rejoin = new Rejoin(parts, cycle, this::stopReplica, this::removeFragments);
  }

  void setSynchronousNames(String value) {
    names.run(() -> parts.postgres().setSynchronousNames(value));
  }

  void releaseKey(String me) {
    try {
      parts.dcs().releaseLeaderKey(me);
    } catch (PortFailure.Unavailable e) {
      cycle.report(new Report.KeyMayPass());
      throw e;
    }
    parts.log().info("Leader key released");
  }

  /** Releases the key of a primary whose server is down. Maintenance mode runs no callback. */
  void giveUp(String me, boolean paused) {
    listener.demoted().run();
    try {
      releaseKey(me);
    } finally {
      if (!paused) {
        parts.postgres().callback("on_role_change", MemberRole.DEMOTED);
      }
    }
  }

  void copy(JobRunner.RunningJob job, Observation seen, Action.Clone copy) {
    Postgres postgres = parts.postgres();
    if (seen.server().isWithoutData()) {
      postgres.requireNoData();
    }
    copyBy(job, copy.baseBackup() ? postgres::baseBackupFrom : postgres::copyFrom, copy);
  }

  boolean replacementWaits(Observation seen) {
    return replacements.waits(seen);
  }

  void replaceData(JobRunner.RunningJob job, Observation seen, Action.ReplaceData replace) {
    Postgres postgres = parts.postgres();
    boolean keep = replace.old() == Action.ReplaceData.Old.SET_ASIDE;
    try {
      if (postgres.canCopyBeside(keep)) {
        copyBy(job, source -> postgres.copyBeside(source, keep), replace.copy());
      } else if (replace.old() == Action.ReplaceData.Old.MAY_BE_DELETED_FIRST) {
        copy(job, seen, replace.copy());
      } else {
        throw new PortFailure.Refused(
            "cannot keep the data during a new copy; free disk space, or run `patronictl reinit` to"
                + " delete it");
      }
      replacements.succeeded();
    } catch (PortFailure e) {
      replacements.failed(seen);
      throw e;
    }
  }

  private void copyBy(JobRunner.RunningJob job, Consumer<Member> method, Action.Clone copy) {
    Member source = copy.source();
    if (source.hasAddress()) {
      job.copiesFrom(source.name());
    }
    cycle.report(new Report.WalCompared(Optional.empty()));
    stopReplica();
    method.accept(source);
    parts.log().info("replica has been created from " + source.name());
    parts.postgres().startAsReplica(copy.upstream(), START_LIMIT);
  }

  private void stopReplica() {
    if (parts.postgres().process().isPresent()) {
      parts.postgres().stop(StopMode.FAST, STOP_REPLICA);
    }
  }

  boolean rejoinWaits(Observation seen) {
    return rejoin.waits(seen);
  }

  void rejoin(JobRunner.RunningJob job, Observation seen, Optional<Upstream> upstream) {
    seen.otherLeader().ifPresent(leader -> job.copiesFrom(leader.name()));
    rejoin.run(seen, upstream);
  }

  private void removeFragments() {
    for (String segment : parts.postgres().removeFragments()) {
      parts
          .log()
          .warning(
              "removed the incomplete WAL segment "
                  + segment
                  + ": it ends before its timeline begins");
    }
  }

  /**
   * @param mayLead whether this node may still lead
   */
  void startAsPrimary(BooleanSupplier mayLead) {
    parts.postgres().startAsPrimary(START_LIMIT, mayLead);
    listener.primary().run();
  }

  /**
   * Promotes, unless the watchdog or the user's script forbids it; then the policy releases the
   * key, so that another node may try.
   *
   * @param guarded whether the watchdog's state allows this node to lead
   * @param stillLeads whether this node is still the leader
   */
  void promote(String me, int timeline, boolean guarded, BooleanSupplier stillLeads) {
    Postgres postgres = parts.postgres();
    if (!guarded) {
      throw new PortFailure.Refused(NO_WATCHDOG);
    }
    postgres.beforePromotion();
    requireLeadership(stillLeads);
    removeFragments();
    requireLeadership(stillLeads);
    postgres.promote(timeline);
    listener.primary().run();
    parts.log().info("promoted; the server accepts writes");
    group.spawn(
        "after promotion",
        () -> {
          postgres.callback("on_role_change", MemberRole.PRIMARY);
          try {
            CycleChannel.Published known = cycle.published();
            postgres.keepSlots(known.store(), true, known.retention().absent(known.store(), me));
          } catch (PortFailure e) {
            parts
                .log()
                .warning(
                    "could not update the replication slots after the promotion: "
                        + e.getMessage()
                        + "; check pg_replication_slots");
          }
        });
  }

  private static void requireLeadership(BooleanSupplier stillLeads) {
    if (!stillLeads.getAsBoolean()) {
      throw new PortFailure.Refused("promotion canceled: this node is no longer the leader");
    }
  }

  /**
   * Ends a promotion by ending the server: PostgreSQL cannot cancel one that has begun. The job
   * fails, so that the policy releases the key, only if the server has taken no write and no
   * earlier job is left that could still promote it. Otherwise this node keeps the key.
   *
   * @param work this job, which has replaced that of the promotion
   */
  void abortPromotion(JobRunner.RunningJob work) {
    parts.postgres().stop(StopMode.IMMEDIATE, Duration.ZERO);
    boolean alone = work.awaitReplaced(REPLACED_JOBS);
    listener.demoted().run();
    if (alone && parts.postgres().endedInRecovery()) {
      work.skipPause();
      throw new PortFailure.Unavailable("the server was stopped before its promotion finished");
    }
    parts.log().warning("keeping the leader key: the aborted promotion may have finished");
  }

  Handover handover() {
    return new Handover(parts, group, cycle, listener, this);
  }

  ClusterStatus lastStatus(String me, Lsn end) {
    return cycle.store().status().endingAt(end, SlotNames.of(me));
  }

  /** Stops a server that may no longer accept writes; the deciding rule sets {@code release}. */
  void demote(String me, StopMode mode, Duration limit, boolean release) {
    parts.postgres().stop(mode, limit);
    listener.demoted().run();
    if (release) {
      releaseKey(me);
    }
    parts.postgres().callback("on_role_change", MemberRole.DEMOTED);
  }

  /**
   * Stops the primary of a cluster that becomes a standby cluster. It keeps the key: a standby that
   * was disconnected lacks WAL, and elections in a standby cluster ignore synchronous mode.
   */
  void demoteCluster(String me, boolean archive, Duration stopLimit) {
    Postgres postgres = parts.postgres();
    postgres.stop(StopMode.FAST, stopLimit);
    listener.demoted().run();
    postgres.shutdownCheckpoint().ifPresent(at -> parts.dcs().writeStatus(lastStatus(me, at), me));
    if (archive) {
      postgres.archiveLastSegment();
    }
    postgres.callback("on_role_change", MemberRole.DEMOTED);
  }

  /**
   * Stops the server and starts it again.
   *
   * @param primary whether it ran as a primary
   * @param mayLead as in {@link #startAsPrimary}
   */
  void restart(
      boolean primary, Optional<Upstream> upstream, Duration stopLimit, BooleanSupplier mayLead) {
    Postgres postgres = parts.postgres();
    postgres.asRestart(() -> {
      postgres.stop(StopMode.FAST, stopLimit);
      if (primary) {
        startAsPrimary(mayLead);
      } else {
        removeFragments();
        postgres.startAsReplica(upstream, START_LIMIT);
      }
    });
  }
}
