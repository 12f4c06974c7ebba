package dev.ordeal.agent.policy.model;

import java.time.Instant;
import java.util.Optional;

/**
 * A requested failover or switchover, key {@code failover}.
 *
 * @param leader the present leader; set in a switchover only
 * @param candidate the member to promote
 * @param scheduledAt absent means now
 * @param revision of the key, so that clearing it never removes a later request
 */
public record ManualFailover(
    Optional<String> leader,
    Optional<String> candidate,
    Optional<Instant> scheduledAt,
    long revision) {

  /** Whether this is a switchover, which keeps every write, rather than a failover. */
  public boolean isSwitchover() {
    return leader.isPresent();
  }

  /** Whether its time has come. As in Patroni, no schedule is followed in maintenance mode. */
  boolean isDue(Instant now, boolean paused) {
    return scheduledAt.map(at -> !paused && !now.isBefore(at)).orElse(true);
  }
}
