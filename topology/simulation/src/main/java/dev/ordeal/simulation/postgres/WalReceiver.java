package dev.ordeal.simulation.postgres;

import dev.ordeal.agent.policy.model.Upstream;
import dev.ordeal.environment.Link;
import dev.ordeal.simulation.delays.Delays;
import dev.ordeal.simulation.network.Connection;
import dev.ordeal.simulation.network.ConnectionAttempt;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The walreceiver of a replica, and the startup process that starts it. Reconnects immediately
 * after the end of a stream, half a second after a failed attempt ({@code
 * wal_retrieve_retry_interval}), or when its upstream changes. Requests a reply after half of
 * {@code wal_receiver_timeout} without a message, and reconnects after the whole of it. This
 * applies only to an established stream: the kernel limits connect and login ({@code
 * tcp_user_timeout} and keep-alive probes in {@code primary_conninfo}). All times are as the agent
 * sets them.
 */
final class WalReceiver {
  private static final long RETRY_NANOS = 500_000_000L;
  private static final long STATUS_NANOS = 10_000_000_000L;
  private static final long TIMEOUT_NANOS = 10_000_000_000L;
  private static final long CHECK_INTERVAL_NANOS = TIMEOUT_NANOS / 4;
  private static final long CONNECT_NANOS = 15_000_000_000L;
  private static final int STATUS_BYTES = 60;

  private final SimulatedPostmaster postmaster;
  private final SimulatedDataDirectory data;
  private final WalWriter wal;
  private final Replay replay;
  private final Consumer<WalSender.Batch> onRecords;
  private Optional<Upstream> source = Optional.empty();
  private @Nullable Connection connection;
  private @Nullable ConnectionAttempt connecting;
  private @Nullable WalSender sender;
  private long lastFailure = Long.MIN_VALUE / 2;
  private long lastMessageAt;
  private long lastStatusAt;
  private int attempt;
  private boolean stopped;
  private boolean hasStarted;

  /** The timeline that recovery requests although its own WAL is past the fork. */
  private Optional<Integer> unreachableTarget = Optional.empty();

  private boolean streamsInVain;

  /**
   * @param onRecords receives the records
   */
  WalReceiver(
      SimulatedPostmaster postmaster,
      SimulatedDataDirectory data,
      WalWriter wal,
      Replay replay,
      Consumer<WalSender.Batch> onRecords) {
    this.postmaster = postmaster;
    this.data = data;
    this.wal = wal;
    this.replay = replay;
    this.onRecords = onRecords;
  }

  /** Whether a receiver has ever run, before which the server reports no received position. */
  boolean hasStarted() {
    return hasStarted;
  }

  /** Whether its process exists, which it does not between two attempts. */
  boolean runs() {
    return connection != null;
  }

  boolean hasSource() {
    return source.isPresent();
  }

  boolean streams() {
    return sender != null;
  }

  /** The timeline that it receives; empty unless it streams. */
  Optional<Integer> timeline() {
    if (connection != null && streamsInVain) {
      return unreachableTarget;
    }
    return Optional.of(data.timelines.current()).filter(_ -> streams());
  }

  /**
   * Recovery begins. Its target is the newest known timeline, even if the local WAL goes on past
   * the fork; the receiver then streams WAL that cannot be replayed.
   */
  void chooseTarget() {
    unreachableTarget =
        Optional.of(data.walFolder.timelineAt(data.wal.end()))
            .filter(_ -> data.walFolder.newestExcludes(data.wal.end()));
  }

  /** Whether it has caught up after connecting. */
  boolean hasCaughtUp() {
    return sender != null && sender.streams();
  }

  /** Streams from {@code upstream} from now on. */
  void follow(Optional<Upstream> upstream) {
    boolean same =
        source.isPresent()
            && upstream.isPresent()
            && source.get().sameServerAs(upstream.get())
            && source.get().marked() == upstream.get().marked()
            && source.get().slot().equals(upstream.get().slot());
    source = upstream;
    if (!same || connection == null) {
      disconnect();
      connect();
    }
  }

  void stop() {
    stopped = true;
    disconnect();
  }

  private void disconnect() {
    attempt++;
    if (connecting != null) {
      connecting.giveUp();
      connecting = null;
    }
    Connection kept = connection;
    connection = null;
    sender = null;
    if (kept != null) {
      kept.closeByClient();
    }
  }

  private void connect() {
    if (stopped || source.isEmpty()) {
      return;
    }
    hasStarted = true;
    streamsInVain = false;
    int attemptNumber = ++attempt;
    Upstream upstream = source.get();
    Link link = new Link(postmaster.node(), upstream.host(), upstream.port());
    connecting =
        postmaster.connect(
            link, opened -> opened(attemptNumber, opened, upstream), () -> failed(attemptNumber));
    postmaster.after(
        CONNECT_NANOS,
        () -> {
          if (attemptNumber == attempt && connection == null) {
            giveUp();
          }
        });
  }

  private void opened(int attemptNumber, Connection opened, Upstream upstream) {
    if (attemptNumber != attempt || stopped) {
      opened.closeByClient();
      return;
    }
    connection = opened;
    lastMessageAt = postmaster.now();
    opened.whenLostByClient(() -> lost(attemptNumber));
    opened.keepAliveByClient();
    Request request =
        new Request(
            this,
            upstream.applicationName(postmaster.node()),
            upstream.slot(),
            data.timelines.current(),
            data.wal.end(),
            data.fragment,
            replay.canRestore());
    opened.request(
        200,
        () ->
            opened
                .service(Backend.class)
                .replicate(
                    request,
                    (histories, started) -> streamStarted(attemptNumber, histories, started)));
    checkTimeout(attemptNumber);
  }

  /** A standby's replication request. */
  record Request(
      WalReceiver receiver,
      String name,
      Optional<String> slot,
      int timeline,
      long position,
      boolean fragment,
      boolean restores) {}

  /** The history files are fetched first, even if the stream is then refused. */
  private void streamStarted(
      int attemptNumber, Optional<Timelines> histories, Optional<WalSender> started) {
    if (attemptNumber != attempt) {
      return;
    }
    histories.ifPresent(data.walFolder::addHistories);
    lastMessageAt = postmaster.now();
    boolean hasTarget =
        histories.flatMap(theirs -> unreachableTarget.filter(theirs::has)).isPresent();
    if (started.isEmpty() && hasTarget) {
      streamsInVain = true;
      data.foreignSegment = unreachableTarget;
      return;
    }
    if (started.isEmpty()) {
      giveUp();
      return;
    }
    sender = started.get();
    status();
  }

  private void checkTimeout(int attemptNumber) {
    postmaster.after(
        CHECK_INTERVAL_NANOS,
        () -> {
          if (attemptNumber != attempt || connection == null) {
            return;
          }
          long silent = sender == null ? 0 : postmaster.now() - lastMessageAt;
          if (silent >= TIMEOUT_NANOS) {
            giveUp();
            return;
          }
          if (silent >= TIMEOUT_NANOS / 2) {
            sendStatus(WalSender::statusWithRequest);
          } else if (postmaster.now() - lastStatusAt >= STATUS_NANOS) {
            status();
          }
          checkTimeout(attemptNumber);
        });
  }

  private void lost(int attemptNumber) {
    if (attemptNumber == attempt) {
      connection = null;
      sender = null;
      failed(attemptNumber);
    }
  }

  private void giveUp() {
    disconnect();
    failed(attempt);
  }

  private void failed(int attemptNumber) {
    if (attemptNumber != attempt || stopped) {
      return;
    }
    long wait =
        Math.max(
            postmaster.sample(Delays::backendStart), lastFailure + RETRY_NANOS - postmaster.now());
    lastFailure = postmaster.now() + wait;
    postmaster.after(
        wait,
        () ->
            replay.whenOutOfWal(() ->
                replay.afterArchive(() -> {
                  if (attemptNumber == attempt) {
                    connect();
                  }
                })));
  }

  boolean isOnSlowDisk() {
    return wal.isOnSlowDisk();
  }

  /** The duration of the next fsync. */
  long fsyncNanos() {
    return wal.fsyncNanos();
  }

  /** Handles received records. */
  void take(WalSender.Batch batch) {
    if (sender == null) {
      return;
    }
    lastMessageAt = postmaster.now();
    onRecords.accept(batch);
  }

  /** A new timeline is streamed from the start of its current segment. */
  void segmentStarted() {
    data.fragment = true;
  }

  /** The segment of the new timeline contains all WAL replayed so far. */
  void segmentCompleted() {
    if (sender != null) {
      lastMessageAt = postmaster.now();
      data.fragment = false;
    }
  }

  void replyRequested() {
    lastMessageAt = postmaster.now();
    status();
  }

  /** The walsender has replied. */
  void replyReceived() {
    lastMessageAt = postmaster.now();
  }

  /** Sends the flushed and replayed positions to the walsender. */
  void status() {
    Connection open = connection;
    WalSender target = sender;
    if (open == null || target == null) {
      return;
    }
    OptionalLong arrival = target.isAwaited() ? OptionalLong.empty() : open.inform(STATUS_BYTES);
    if (arrival.isPresent()) {
      lastStatusAt = postmaster.now();
      target.statusArrivesAt(arrival.getAsLong(), data.flushed, data.replayedTo());
    } else {
      sendStatus(WalSender::statusReceived);
    }
  }

  private void sendStatus(StatusMessage message) {
    Connection open = connection;
    WalSender target = sender;
    if (open != null && target != null) {
      lastStatusAt = postmaster.now();
      long flushed = data.flushed;
      long replayed = data.replayedTo();
      open.request(STATUS_BYTES, () -> message.deliver(target, flushed, replayed));
    }
  }

  /** A status message to the walsender. */
  private interface StatusMessage {
    void deliver(WalSender sender, long flushed, long replayed);
  }
}
