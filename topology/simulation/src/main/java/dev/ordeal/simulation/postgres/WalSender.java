package dev.ordeal.simulation.postgres;

import dev.ordeal.simulation.network.Connection;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * A walsender: sends flushed WAL to one standby. Requests a reply after half of {@code
 * wal_sender_timeout} (as the agent sets it) without a message, and ends after the whole of it.
 */
final class WalSender implements Receiver {
  private static final long TIMEOUT_NANOS = 12_000_000_000L;
  private static final long CHECK_INTERVAL_NANOS = 3_000_000_000L;
  private static final int HEADER = 40;

  /** Measured in containers: 12 MB in 110 ms, the median of some thousand transfers. */
  private static final long NANOS_PER_BYTE = 9;

  private final SimulatedPostmaster postmaster;
  private final SimulatedDataDirectory data;
  private final WalSenders senders;
  private final Connection connection;
  private final WalReceiver receiver;
  private final String name;
  private final Optional<String> slot;
  private final Deque<StandbyStatus> unread = new ArrayDeque<>(4);
  private int sent;
  private long sentTo;
  private long flushed;
  private long replayed;
  private long lastStatusAt;
  private boolean newTimeline;
  private boolean ready;
  private boolean ended;

  /**
   * Records sent in one message.
   *
   * @param flushed whether the message arrives only after the standby's fsync
   */
  record Batch(Timelines timelines, List<WalRecord> records, boolean flushed) {}

  /** A status message of the standby, with its arrival time. */
  private record StandbyStatus(long arrival, long flushed, long replayed) {}

  WalSender(
      SimulatedPostmaster postmaster,
      SimulatedDataDirectory data,
      WalSenders senders,
      Connection connection,
      WalReceiver.Request request) {
    this.postmaster = postmaster;
    this.data = data;
    this.senders = senders;
    this.connection = connection;
    this.receiver = request.receiver();
    this.name = request.name();
    this.slot = request.slot();
    this.sentTo = request.position();
    this.flushed = request.position();
    this.replayed = request.position();
    this.sent = data.wal.indexOf(request.position());
    this.lastStatusAt = postmaster.now();
    this.newTimeline = data.timelines.current() != request.timeline() || request.fragment();
    sendSegment(() -> {});
    checkTimeout();
  }

  /** Switches to the server's new timeline after sending the rest of the previous one. */
  void beginTimeline() {
    newTimeline = true;
    if (ready) {
      next();
    }
  }

  private void next() {
    if (newTimeline) {
      newTimeline = false;
      connection.answer(HEADER, receiver::segmentStarted);
      sendSegment(receiver::segmentCompleted);
    } else {
      ready = true;
      send();
    }
  }

  /** Resends the current segment: a standby always requests WAL from the start of a segment. */
  private void sendSegment(Runnable arrival) {
    int bytes = (int) (sentTo % WriteAheadLog.SEGMENT_BYTES);
    ready = false;
    postmaster.after(
        bytes * NANOS_PER_BYTE,
        () -> {
          if (!ended) {
            connection.answer(HEADER + bytes, arrival);
            next();
          }
        });
  }

  @Override
  public String name() {
    return name;
  }

  Optional<String> slot() {
    return slot;
  }

  @Override
  public long flushed() {
    read();
    return flushed;
  }

  long replayed() {
    read();
    return replayed;
  }

  /** Processes the status messages that have arrived. */
  private void read() {
    while (!unread.isEmpty() && unread.getFirst().arrival() <= postmaster.now()) {
      StandbyStatus status = unread.removeFirst();
      lastStatusAt = status.arrival();
      flushed = status.flushed();
      replayed = status.replayed();
    }
  }

  /** Whether the standby has caught up: {@code streaming}, not {@code catchup}. */
  boolean streams() {
    return ready && !ended;
  }

  private void checkTimeout() {
    postmaster.after(
        CHECK_INTERVAL_NANOS,
        () -> {
          if (ended) {
            return;
          }
          read();
          long silent = postmaster.now() - lastStatusAt;
          if (silent > TIMEOUT_NANOS) {
            connection.closeByServer();
            senders.forget(this);
            return;
          }
          if (silent > TIMEOUT_NANOS / 2) {
            connection.answer(HEADER, receiver::replyRequested);
          }
          checkTimeout();
        });
  }

  /** Sends WAL that is flushed and not yet sent. */
  void send() {
    int from = sent;
    int to = from;
    while (to < data.wal.size() && data.wal.at(to).end() <= data.flushed) {
      to++;
    }
    if (to == from || ended || !ready) {
      return;
    }
    // The standby runs one fsync at a time, so the next batch must not include its fsync while one
    // is in progress. On a slow disk, a delayed arrival would also count as silence.
    boolean onDisk = flushed() >= sentTo && !receiver.isOnSlowDisk();
    int bytes = (int) (data.wal.at(to - 1).end() - data.wal.at(from).start());
    sent = to;
    sentTo = data.wal.at(to - 1).end();
    Batch batch = new Batch(data.timelines, data.wal.part(from, to), onDisk);
    connection.answer(
        HEADER + bytes, onDisk ? receiver.fsyncNanos() : 0, () -> receiver.take(batch));
  }

  /** Whether commits or a shutdown wait for the standby's status. */
  boolean isAwaited() {
    return senders.areAwaited();
  }

  /** Stores a status message that arrives at {@code arrival} and that nothing waits for. */
  void statusArrivesAt(long arrival, long thenFlushed, long thenReplayed) {
    unread.add(new StandbyStatus(arrival, thenFlushed, thenReplayed));
  }

  /** Handles a status message. */
  void statusReceived(long nowFlushed, long nowReplayed) {
    read();
    lastStatusAt = postmaster.now();
    flushed = nowFlushed;
    replayed = nowReplayed;
    senders.advanced();
  }

  /** Handles a status message that requests a reply. */
  void statusWithRequest(long nowFlushed, long nowReplayed) {
    statusReceived(nowFlushed, nowReplayed);
    if (!ended) {
      connection.answer(HEADER, receiver::replyReceived);
    }
  }

  /** Stops sending; the connection is lost or about to be closed. */
  void end() {
    ended = true;
  }

  void close() {
    ended = true;
    connection.closeByServer();
  }
}
