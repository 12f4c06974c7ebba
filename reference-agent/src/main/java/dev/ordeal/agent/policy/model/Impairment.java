package dev.ordeal.agent.policy.model;

import static dev.ordeal.agent.policy.model.Comparables.max;

import java.time.Duration;

/**
 * What is wrong with a server whose postmaster runs.
 *
 * @param reason for the log and the REST API
 * @param lasted the sum of the agent's waits for it to end; not the time since it began, in which
 *     the agent or the machine may have been stopped
 */
public record Impairment(Kind kind, String reason, Duration lasted) {
  /** A busy machine may take seconds to start a process or to flush a file. */
  private static final Duration LEAST_DEFAULT_TIMEOUT = Duration.ofSeconds(10);

  /** What it means for clients. */
  public enum Kind {
    /** They cannot connect or cannot commit, for a cause on this node. */
    FAULT,
    /** A smart shutdown: the server refuses logins and waits for its sessions to end. */
    SHUTDOWN,
    /** They may be unaffected, or would be no better off on another node. */
    WARNING
  }

  public Impairment(Kind kind, String reason) {
    this(kind, reason, Duration.ZERO);
  }

  /** {@code primary_health_timeout}, or its default. */
  public static Duration timeout(DynamicSettings settings) {
    return settings
        .failover()
        .healthTimeout()
        .orElse(max(settings.timing().timeToLive(), LEAST_DEFAULT_TIMEOUT));
  }

  public boolean preventsService() {
    return kind != Kind.WARNING;
  }

  /** Whether it has prevented service for {@link #timeout}. */
  public boolean isOverdue(DynamicSettings settings) {
    return preventsService() && lasted.compareTo(timeout(settings)) >= 0;
  }

  public Impairment lasting(Duration time) {
    return new Impairment(kind, reason, time);
  }
}
