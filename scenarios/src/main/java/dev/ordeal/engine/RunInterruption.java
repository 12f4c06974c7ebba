package dev.ordeal.engine;

import dev.ordeal.world.Mailbox;
import dev.ordeal.world.Moment;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** A request to abort a run; it takes effect at the next pause between or within steps. */
final class RunInterruption {
  private final World world;
  private final Mailbox<String> requests;
  private Optional<String> received = Optional.empty();

  RunInterruption(World world) {
    this.world = world;
    this.requests = world.mailbox();
  }

  /** May be called from any thread. */
  void request(String reason) {
    requests.put(reason);
  }

  /** A request only ends this pause. */
  void pauseUntilRequest(Duration duration) {
    var _ = requests.take(duration);
  }

  /**
   * Waits for {@code duration}, which may be negative.
   *
   * @throws Aborted when the run is interrupted
   */
  void pause(Duration duration) {
    if (received.isEmpty()) {
      received = requests.take(duration.isNegative() ? Duration.ZERO : duration);
    }
    if (received.isPresent()) {
      throw new Aborted(received.get());
    }
  }

  /**
   * Waits until {@code condition} is true, checking every {@code interval}, for at most {@code
   * limit}.
   *
   * @return whether it became true
   */
  boolean await(BooleanSupplier condition, Duration interval, Duration limit) {
    Moment deadline = world.monotonic().plus(limit);
    while (!condition.getAsBoolean()) {
      if (!world.monotonic().isBefore(deadline)) {
        return false;
      }
      pause(interval);
    }
    return true;
  }

  /** The run is aborted for the reason in the message. */
  static final class Aborted extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Aborted(String reason) {
      super(reason, null, false, false);
    }
  }
}
