package dev.ordeal.agent.cycle;

import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.Observation.CopyOf;
import java.time.Duration;
import java.util.Optional;

/** Requests to this node that have not been carried out yet. */
final class PendingRequests {
  private boolean restart;
  private Optional<Duration> restartTimeout = Optional.empty();
  private boolean restartOfReplica;
  private Optional<CopyOf> reinitialize = Optional.empty();
  private boolean reload;
  private boolean stop;
  private Optional<NodeSnapshot.ScheduledRestart> scheduled = Optional.empty();

  /**
   * @param isReplica whether the server is a replica; restarts that only a replica needs are
   *     dropped otherwise
   */
  synchronized Observation.Wanted wanted(
      boolean canBootstrap, boolean canRestore, boolean isReplica) {
    restartOfReplica &= isReplica;
    return new Observation.Wanted(
        restart || restartOfReplica, reinitialize, canBootstrap, canRestore, stop);
  }

  /**
   * @param timeout for the start, instead of {@code primary_start_timeout}
   */
  synchronized void restart(Optional<Duration> timeout) {
    restart = true;
    restartTimeout = timeout;
  }

  /** Ends all requests for a restart; returns the timeout of the operator's. */
  synchronized Optional<Duration> takeRestart() {
    Optional<Duration> timeout = restartTimeout.filter(_ -> restart);
    restart = false;
    restartOfReplica = false;
    return timeout;
  }

  /** Requests a restart that only a replica needs; dropped if the server is promoted first. */
  synchronized void restartOfReplica() {
    restartOfReplica = true;
  }

  synchronized void reinitialize(Optional<CopyOf> wanted) {
    reinitialize = wanted;
  }

  synchronized void stop() {
    stop = true;
  }

  synchronized void reload() {
    reload = true;
  }

  /** Whether a reload of the server's files was requested; true once for each request. */
  synchronized boolean takeReload() {
    boolean requested = reload;
    reload = false;
    return requested;
  }

  synchronized Optional<NodeSnapshot.ScheduledRestart> scheduled() {
    return scheduled;
  }

  synchronized boolean schedule(NodeSnapshot.ScheduledRestart restartLater) {
    if (scheduled.isPresent()) {
      return false;
    }
    scheduled = Optional.of(restartLater);
    return true;
  }

  synchronized boolean cancel() {
    boolean any = scheduled.isPresent();
    scheduled = Optional.empty();
    return any;
  }
}
