package dev.ordeal.engine;

import dev.ordeal.evidence.ClientOutcome;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.OperationKind;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Tracks the acknowledged writes through the primary port during a run. */
final class WriteAcknowledgements implements Consumer<Event> {
  private final AtomicLong latestScheduledNs = new AtomicLong(Long.MIN_VALUE);
  private final AtomicLong latestAtNs = new AtomicLong(Long.MIN_VALUE);

  @Override
  public void accept(Event event) {
    if (event instanceof Event.ClientOperation operation
        && operation.kind() == OperationKind.APPEND
        && operation.outcome() == ClientOutcome.OK
        && operation.path().equals(Event.PRIMARY)) {
      latestScheduledNs.accumulateAndGet(operation.scheduledNs(), Math::max);
      latestAtNs.accumulateAndGet(operation.atNs(), Math::max);
    }
  }

  /** When the latest acknowledged write was scheduled. */
  long latestScheduledNs() {
    return latestScheduledNs.get();
  }

  /** Whether a write was acknowledged at {@code ns} or later. */
  boolean anySince(long ns) {
    return latestAtNs.get() >= ns;
  }
}
