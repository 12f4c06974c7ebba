package dev.ordeal.workload;

import dev.ordeal.environment.running.ChangeStream;
import dev.ordeal.environment.running.RowSummary;
import dev.ordeal.environment.running.SessionFailure;
import dev.ordeal.environment.running.Sessions;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Recorder;
import dev.ordeal.language.ConsumerPlan;
import dev.ordeal.names.Lsn;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Reads a logical slot through the primary port, and confirms what it has received. It never
 * creates the slot again, and continues at the slot's position.
 */
final class SlotConsumer {
  private static final Duration LOGIN_LIMIT = Duration.ofSeconds(2);
  private static final Duration READ_LIMIT = Duration.ofSeconds(10);
  private static final Duration PAUSE_AFTER_FAILURE = Duration.ofMillis(200);

  private final World world;
  private final Recorder recorder;
  private final Sessions sessions;
  private final ConsumerPlan plan;
  private final SortedMap<String, SortedSet<Long>> received = new TreeMap<>();
  private Optional<Event.ConsumerState> last = Optional.empty();

  /** The start of the last read, if it has found no append. */
  private Optional<Long> idleNs = Optional.empty();

  /** Where the tables were last emptied. */
  private Lsn emptied = new Lsn(0);

  private boolean wasEmptied;
  private boolean stopped;
  private volatile boolean hasRead;

  SlotConsumer(World world, Recorder recorder, Sessions sessions, ConsumerPlan plan) {
    this.world = world;
    this.recorder = recorder;
    this.sessions = sessions;
    this.plan = plan;
  }

  boolean hasRead() {
    return hasRead;
  }

  void run() {
    while (true) {
      try (ChangeStream stream = open()) {
        while (true) {
          long askedNs = recorder.nowNs();
          ChangeStream.Batch batch = stream.read(READ_LIMIT);
          take(ofThisTrial(batch), Optional.empty());
          if (batch.complete() && batch.appends().isEmpty()) {
            idleAt(askedNs);
          }
          hasRead = true;
          if (batch.end().isPresent()) {
            stream.confirm(batch.end().get(), READ_LIMIT);
          }
          world.sleep(plan.interval());
        }
      } catch (SessionFailure failure) {
        take(List.of(), Optional.of(failure.error()));
        world.sleep(PAUSE_AFTER_FAILURE);
      }
    }
  }

  private ChangeStream open() throws SessionFailure {
    if (plan.createsFailoverSlot() && !hasRead) {
      sessions.createFailoverSlot(plan.slot(), READ_LIMIT);
    }
    return sessions.openChangeStream(plan.slot(), LOGIN_LIMIT);
  }

  /** Whether a read that began after this instant has found nothing. */
  synchronized boolean isIdleSince(long sinceNs) {
    return idleNs.filter(askedNs -> askedNs >= sinceNs).isPresent();
  }

  /** The slot may still hold rows of an earlier trial, with the same writers and numbers. */
  private synchronized List<ChangeStream.Append> ofThisTrial(ChangeStream.Batch batch) {
    batch
        .emptied()
        .filter(position -> position.compareTo(emptied) > 0)
        .ifPresent(position -> {
          emptied = position;
          received.clear();
          wasEmptied = true;
        });
    return batch.end().filter(end -> end.compareTo(emptied) < 0).isPresent()
        ? List.of()
        : batch.appends();
  }

  private synchronized void take(List<ChangeStream.Append> appends, Optional<String> error) {
    idleNs = Optional.empty();
    appends.forEach(
        row -> received.computeIfAbsent(row.writer(), _ -> new TreeSet<>()).add(row.number()));
    if (!stopped && (wasEmptied || !appends.isEmpty())) {
      recorder.record(
          new Event.ChangesArrived(
              recorder.nowNs(),
              plan.slot(),
              wasEmptied,
              appends.stream().map(ChangeStream.Append::writer).toList(),
              appends.stream().map(ChangeStream.Append::number).toList()));
      wasEmptied = false;
    }
    if (!stopped && last.filter(state -> state.error().equals(error)).isEmpty()) {
      last = Optional.of(new Event.ConsumerState(recorder.nowNs(), plan.slot(), error));
      recorder.record(last.get());
    }
  }

  private synchronized void idleAt(long askedNs) {
    idleNs = Optional.of(askedNs);
  }

  /** Records what was received; nothing is recorded afterwards. */
  synchronized void stop() {
    stopped = true;
    idleNs.ifPresent(
        askedNs -> recorder.record(new Event.ConsumerIdle(recorder.nowNs(), plan.slot(), askedNs)));
    received.forEach((writer, numbers) ->
        recorder.record(
            new Event.ChangesReceived(
                recorder.nowNs(),
                plan.slot(),
                writer,
                RowSummary.of(List.copyOf(numbers)).present())));
  }
}
