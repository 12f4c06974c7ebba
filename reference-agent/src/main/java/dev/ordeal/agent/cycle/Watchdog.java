package dev.ordeal.agent.cycle;

import dev.ordeal.world.Moment;
import java.time.Duration;

/**
 * A device that resets the machine if it is not fed in time: the last means to stop a server that
 * accepts writes when both agent and guardian have failed.
 */
public interface Watchdog {
  /** Sets new times; an active device is reconfigured. */
  void useTiming(Duration timeToLive, Duration loopWait);

  /**
   * Activates the device unless it is active.
   *
   * @return whether the device's state allows this node to lead
   */
  boolean activate();

  /** A renewal sent at {@code sent} has succeeded; no effect while inactive. */
  void feed(Moment sent);

  /** Deactivates the device: the server accepts no writes, or is in maintenance mode. */
  void disable();

  /** Whether this node may not lead because it needs a device and has none. */
  boolean forbidsLeading();

  /** Used if no device is configured. */
  Watchdog NONE =
      new Watchdog() {
        @Override
        public void useTiming(Duration timeToLive, Duration loopWait) {}

        @Override
        public boolean activate() {
          return true;
        }

        @Override
        public void feed(Moment sent) {}

        @Override
        public void disable() {}

        @Override
        public boolean forbidsLeading() {
          return false;
        }
      };
}
