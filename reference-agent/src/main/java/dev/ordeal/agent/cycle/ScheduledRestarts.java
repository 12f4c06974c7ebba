package dev.ordeal.agent.cycle;

import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.Moment;
import dev.ordeal.world.World;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Restarts that were requested for a later time. */
final class ScheduledRestarts {
  private static final Duration KEY_LIMIT = Duration.ofSeconds(3);

  private final AgentParts parts;
  private final World world;
  private final PendingRequests pending;
  private final Mailbox<WakeReason> wakes;
  private final LatestSnapshot published;
  private final Supplier<Optional<ServerStatus>> serverStatus;

  ScheduledRestarts(
      AgentParts parts,
      PendingRequests pending,
      Mailbox<WakeReason> wakes,
      LatestSnapshot published,
      Supplier<Optional<ServerStatus>> serverStatus) {
    this.parts = parts;
    this.world = parts.world();
    this.pending = pending;
    this.wakes = wakes;
    this.published = published;
    this.serverStatus = serverStatus;
  }

  /** Returns false if there is one already. */
  boolean schedule(Instant when, Map<String, Object> filters) {
    String started = serverStatus.get().map(ServerStatus::postmasterStartTime).orElse("");
    var restart = new NodeSnapshot.ScheduledRestart(when, started, filters);
    boolean taken = pending.schedule(restart);
    if (taken) {
      awaitKey(Optional.of(restart));
    }
    return taken;
  }

  /** Returns false if there was none. */
  boolean cancel() {
    boolean any = pending.cancel();
    if (any) {
      awaitKey(Optional.empty());
    }
    return any;
  }

  /** patronictl goes by the member key, and may read it as soon as it has its answer. */
  private void awaitKey(Optional<NodeSnapshot.ScheduledRestart> scheduled) {
    wakes.put(new WakeReason.Requested());
    Moment end = world.monotonic().plus(KEY_LIMIT);
    NodeSnapshot reported = published.last();
    while (!reported.restarts().scheduled().equals(scheduled)
        && pending.scheduled().equals(scheduled)
        && world.monotonic().isBefore(end)) {
      reported = published.after(reported, end.since(world.monotonic()));
    }
  }

  /** Requests the restart if it is due; in maintenance mode it waits. */
  void requestWhenDue(Observation seen) {
    Optional<NodeSnapshot.ScheduledRestart> scheduled = pending.scheduled();
    if (scheduled.isEmpty() || seen.settings().paused()) {
      return;
    }
    NodeSnapshot known = published.last();
    Optional<RestartConditions.Due> due =
        serverStatus
            .get()
            .map(server ->
                RestartConditions.due(
                    scheduled.get(),
                    server,
                    known.roleOf(server),
                    known.isRestartPending(),
                    seen.wallClock()));
    switch (due.orElse(RestartConditions.Due.WAITS)) {
      case WAITS -> {}
      case ALREADY_RESTARTED -> drop("postgres has been restarted since it was scheduled");
      case CONDITIONS_NOT_MET -> drop("its conditions are not satisfied");
      case NOW -> {
        pending.cancel();
        pending.restart(timeout(scheduled.get()));
        wakes.put(new WakeReason.Requested());
      }
    }
  }

  private static Optional<Duration> timeout(NodeSnapshot.ScheduledRestart restart) {
    return restart.filters().get("timeout") instanceof Number seconds
        ? Optional.of(Duration.ofSeconds(seconds.longValue()))
        : Optional.empty();
  }

  private void drop(String why) {
    pending.cancel();
    parts.log().info("canceled the scheduled restart: " + why);
  }
}
