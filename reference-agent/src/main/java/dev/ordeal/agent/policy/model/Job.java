package dev.ordeal.agent.policy.model;

import dev.ordeal.world.Moment;
import java.time.Duration;
import java.util.Optional;

/**
 * Long work in progress: a clone, a start, a stop.
 *
 * @param what as in Patroni's REST responses, {@code restart} for instance
 * @param startTimeout replaces {@code primary_start_timeout} for a restart that was requested with
 *     one
 * @param source the member that it may copy data from
 */
public record Job(
    Kind kind,
    String what,
    Moment since,
    Optional<Duration> startTimeout,
    Optional<String> source) {
  public Job(Kind kind, String what, Moment since, Optional<Duration> startTimeout) {
    this(kind, what, since, startTimeout, Optional.empty());
  }

  public Job withSource(String member) {
    return new Job(kind, what, since, startTimeout, Optional.of(member));
  }

  public Job(Kind kind, String what, Moment since) {
    this(kind, what, since, Optional.empty());
  }

  /**
   * Whether the job only waits for the server to start. That may never end, so newer decisions
   * replace the job.
   */
  public boolean onlyWaitsFor(Server server) {
    return switch (kind) {
      case START, REJOIN, CLONE, RESTART -> server.state() == ServerState.STARTING;
      case BOOTSTRAP, HAND_OVER, DEMOTE, PROMOTE -> false;
    };
  }

  /**
   * How it failed.
   *
   * @param refused whether the job certainly had no effect
   */
  public record Failure(String why, boolean refused) {}

  /** Work that runs beside the cycles because it takes long. */
  public enum Kind {
    BOOTSTRAP,
    CLONE,
    START,
    REJOIN,
    /** The part of a switchover in which the server still accepts writes; a demotion follows. */
    HAND_OVER,
    DEMOTE,
    PROMOTE,
    RESTART
  }
}
