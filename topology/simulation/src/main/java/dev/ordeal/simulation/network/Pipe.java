package dev.ordeal.simulation.network;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * One direction of a TCP connection: ordered, with retransmission after a pause that doubles until
 * a message arrives or the sender's machine is gone.
 */
final class Pipe {
  private static final long FIRST_RETRY_NANOS = 200_000_000;
  private static final long LONGEST_RETRY_NANOS = 60_000_000_000L;

  /** How long a kernel retransmits for a process that has ended. */
  private static final long ORPHAN_NANOS = 100_000_000_000L;

  private final Network network;
  private final Connection connection;
  private final boolean request;
  private final Deque<Message> waiting = new ArrayDeque<>(0);
  private @Nullable Message current;
  private long transferStart;
  private long transferEnd;
  private int attempt;
  private long lastArrival;
  private long previousArrival;
  private long retry = FIRST_RETRY_NANOS;
  private boolean closed;

  /** A message in transit; runs at its arrival. */
  private final class Message implements Runnable {
    final int bytes;
    final long workNanos;
    final Runnable arrival;
    final boolean forProcess;
    final long sentAt = network.now();
    boolean cancelled;

    /**
     * @param workNanos how long the receiver processes it before {@code arrival} runs
     * @param forProcess whether the receiver is a process, not the kernel
     */
    Message(int bytes, long workNanos, Runnable arrival, boolean forProcess) {
      this.bytes = bytes;
      this.workNanos = workNanos;
      this.arrival = arrival;
      this.forProcess = forProcess;
    }

    @Override
    public void run() {
      if (!cancelled) {
        arrive(this);
      }
    }
  }

  Pipe(Network network, Connection connection, boolean request) {
    this.network = network;
    this.connection = connection;
    this.request = request;
  }

  /** Stops sending and drops the queued messages. */
  void close() {
    closed = true;
    waiting.clear();
  }

  /** Sends a message to a process, which handles it after {@code workNanos} of processing. */
  void deliver(int bytes, long workNanos, Runnable arrival) {
    send(new Message(bytes, workNanos, arrival, true));
  }

  /** Sends a message to the kernel. */
  void send(int bytes, Runnable arrival) {
    send(new Message(bytes, 0, arrival, false));
  }

  /**
   * Sends a message without a handler. Returns the instant of its arrival; empty where it cannot be
   * sent immediately, and was not sent.
   */
  OptionalLong inform(int bytes) {
    LinkState linkState = connection.linkState();
    boolean free =
        !closed
            && waiting.isEmpty()
            && !linkState.refuses()
            && !isBlocked()
            && linkState.transferNanos(bytes) == 0
            && connection.receiver(request).runs();
    if (!free) {
      return OptionalLong.empty();
    }
    lastArrival = Math.max(network.now() + network.latency(linkState), lastArrival);
    return OptionalLong.of(lastArrival);
  }

  /** Whether an open connection cannot send now. */
  private boolean isBlocked() {
    return connection.linkState().holds(request)
        || !connection.receiver(request).host().isOn()
        || transferEnd > network.now();
  }

  private void send(Message message) {
    if (closed) {
      return;
    }
    if (waiting.isEmpty() && trySend(message)) {
      return;
    }
    boolean first = waiting.isEmpty();
    waiting.add(message);
    if (first) {
      retry = FIRST_RETRY_NANOS;
      scheduleRetry();
    }
  }

  /**
   * A limit has changed: sends the queued messages and the rest of the current one by the new one.
   */
  void limitChanged() {
    long now = network.now();
    if (current != null && transferEnd > now) {
      current.cancelled = true;
      double left = (double) (transferEnd - now) / (transferEnd - transferStart);
      int bytes = (int) Math.ceil(current.bytes * left);
      waiting.addFirst(new Message(bytes, current.workNanos, current.arrival, current.forProcess));
      lastArrival = previousArrival;
    }
    transferEnd = now;
    if (!waiting.isEmpty()) {
      retryNow();
    }
  }

  private void scheduleRetry() {
    long busy = transferEnd - network.now();
    long pause = busy > 0 && !connection.linkState().holds(request) ? busy : retry;
    int now = ++attempt;
    network.after(
        pause,
        () -> {
          if (now == attempt) {
            retryNow();
          }
        });
  }

  private boolean trySend(Message message) {
    LinkState linkState = connection.linkState();
    if (linkState.refuses()) {
      connection.resetBothEnds();
      return true;
    }
    if (isBlocked()) {
      return false;
    }
    long now = network.now();
    current = message;
    transferStart = now;
    transferEnd = now + linkState.transferNanos(message.bytes);
    previousArrival = lastArrival;
    lastArrival =
        Math.max(transferEnd + network.latency(linkState), lastArrival) + message.workNanos;
    network.after(lastArrival - now, message);
    return true;
  }

  private void arrive(Message message) {
    if (closed) {
      return;
    }
    OsProcess receiver = connection.receiver(request);
    if (!receiver.host().isOn()) {
      send(new Message(message.bytes, message.workNanos, message.arrival, message.forProcess));
    } else if (connection.isClosedAtReceiver(request)) {
      connection.answerByReset(request);
    } else if (!message.forProcess) {
      message.arrival.run();
    } else if (receiver.runs()) {
      connection.deliver(request, message.arrival);
    } else {
      receiver.handle(() -> connection.deliver(request, message.arrival));
    }
  }

  private void retryNow() {
    while (!closed && !waiting.isEmpty()) {
      Message first = waiting.getFirst();
      boolean orphan =
          connection.isClosedAtReceiver(!request) && network.now() - first.sentAt > ORPHAN_NANOS;
      if (orphan) {
        close();
        return;
      }
      if (!trySend(first)) {
        retry = Math.min(retry * 2, LONGEST_RETRY_NANOS);
        scheduleRetry();
        return;
      }
      retry = FIRST_RETRY_NANOS;
      waiting.pollFirst();
    }
  }
}
