package dev.ordeal.simulation.consul;

import java.time.Duration;

/**
 * The settings of a session in the simulated Consul.
 *
 * @param lockDelay how long its keys cannot be locked after its end
 */
record SessionSettings(Duration timeToLive, Duration lockDelay, Behavior behavior) {
  /** What becomes of the keys that a session has locked when it ends. */
  enum Behavior {
    /** They stay, without a session. This is Consul's default. */
    RELEASE,
    DELETE
  }
}
