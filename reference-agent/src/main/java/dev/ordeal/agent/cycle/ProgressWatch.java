package dev.ordeal.agent.cycle;

import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.Job;
import dev.ordeal.agent.policy.model.Progress;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.Stall;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.world.Moment;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Measures, once in each cycle, for how long the leader's work, or another node's copy or rewind,
 * has made no progress.
 */
final class ProgressWatch {
  static final String PROMOTE = "promote";

  /** Most jobs end sooner, and are not delayed by a sample. */
  private static final Duration FIRST_SAMPLE = Duration.ofMillis(700);

  private final String me;
  private final Supplier<Optional<Progress>> progress;
  private final Supplier<Optional<Progress>> programs;
  private Optional<Job> watched = Optional.empty();
  private Optional<Progress> sample = Optional.empty();
  private Moment progressAt = new Moment(0);
  private int failedPromotions;

  ProgressWatch(
      String me, Supplier<Optional<Progress>> progress, Supplier<Optional<Progress>> programs) {
    this.programs = programs;
    this.me = me;
    this.progress = progress;
  }

  /** Empty without such work. Unknown progress counts as progress. */
  Optional<Stall> poll(
      Moment now, DynamicSettings settings, StoreView store, Server server, Optional<Job> job) {
    // A leader whose server is a replica is between two attempts at its promotion.
    boolean toBePromoted = server.isReplica() && settings.standbyCluster().isEmpty();
    Optional<Job> work =
        job.or(() -> Optional.of(new Job(Job.Kind.PROMOTE, PROMOTE, now)).filter(_ -> toBePromoted))
            .filter(it -> (store.isLeader(me) || it.source().isPresent()) && !settings.paused());
    if (work.isEmpty()) {
      watched = Optional.empty();
      return Optional.empty();
    }
    if (watched.filter(before -> continues(before, work.get())).isEmpty()) {
      watched = work;
      sample = Optional.empty();
      progressAt = now;
      failedPromotions = failedPromotions(store, server);
    }
    if (now.since(work.get().since()).compareTo(FIRST_SAMPLE) >= 0) {
      Optional<Progress> fresh = (store.isLeader(me) ? progress : programs).get();
      if (fresh.isEmpty() || !fresh.equals(sample)) {
        progressAt = now;
      }
      sample = fresh;
    }
    boolean script = sample.filter(Progress::script).isPresent();
    return Optional.of(new Stall(work.get().kind(), progressAt, script, failedPromotions));
  }

  /** Repeated attempts at a promotion share one deadline. */
  private static boolean continues(Job before, Job now) {
    return before.equals(now) || (before.what().equals(PROMOTE) && now.what().equals(PROMOTE));
  }

  /** Each promotion claims a timeline, and only one that finishes adds it to the history. */
  private static int failedPromotions(StoreView store, Server server) {
    int reached = Math.max(store.timeline(), server.wal().timeline().orElse(0));
    return Math.max(0, store.timelines().claim().timeline() - reached - 1);
  }
}
