package dev.ordeal.engine;

import dev.ordeal.checks.ReplicaReadsNeverGoBack;
import dev.ordeal.evidence.ClientOutcome;
import dev.ordeal.evidence.Event;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Counts the successful operations of the clients during a run. */
final class AnsweredOperations implements Consumer<Event> {
  /** By session and writer, until one series is long enough. */
  private final Map<List<String>, Integer> series = new HashMap<>();

  private boolean hasSeriesOfReads;
  private long writes;
  private long reads;
  private long registerOperations;

  @Override
  public void accept(Event event) {
    if (event instanceof Event.ClientOperation operation
        && operation.outcome() == ClientOutcome.OK) {
      count(operation);
    }
  }

  private synchronized void count(Event.ClientOperation operation) {
    switch (operation.kind()) {
      case APPEND -> writes += operation.path().equals(Event.PRIMARY) ? 1 : 0;
      case READ_LATEST -> operation.value().ifPresent(_ -> countRead(operation));
      case REGISTER_READ, REGISTER_WRITE, COMPARE_AND_SET -> registerOperations++;
    }
  }

  private synchronized void countRead(Event.ClientOperation read) {
    reads++;
    hasSeriesOfReads =
        hasSeriesOfReads
            || series.merge(List.of(read.session(), read.key()), 1, Integer::sum)
                >= ReplicaReadsNeverGoBack.LEAST_READS;
  }

  synchronized long all() {
    return writes + reads + registerOperations;
  }

  /** Those through the primary port. */
  synchronized long writes() {
    return writes;
  }

  /** Those that found a row. */
  synchronized long reads() {
    return reads;
  }

  synchronized long registerOperations() {
    return registerOperations;
  }

  /** Whether one session has read one writer's rows often enough for a verdict on their order. */
  synchronized boolean hasSeriesOfReads() {
    return hasSeriesOfReads;
  }
}
