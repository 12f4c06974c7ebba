package dev.ordeal.workload;

import dev.ordeal.evidence.Recorder;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * The workload's clients of one kind, such as the writers. Regular clients take operations in turn;
 * while all of them are busy, a limited number of extra clients steps in, so that stalled clients
 * do not suspend the schedule.
 *
 * <p>Only as many extra clients as a short delay needs step in at once: after a stall all waiting
 * operations run together, and the more there are, the later the first one is acknowledged. The
 * others step in evenly over the time limit of an operation. A long stall therefore never exhausts
 * the pool for long, and its end is noticed within {@code limit / spread}.
 */
final class ClientPool {
  private final Recorder clock;
  private final ExtraClients extra;
  private final long spreadIntervalNs;
  private final ClientFactory factory;
  private final ConcurrentLinkedQueue<Client> idleRegulars = new ConcurrentLinkedQueue<>();
  private final ConcurrentLinkedDeque<Client> idleExtra = new ConcurrentLinkedDeque<>();
  private final boolean shrinks;
  private final AtomicInteger busyExtra = new AtomicInteger();
  private long lastSpreadNs = Long.MIN_VALUE / 2;
  private volatile long hurryUntilNs = Long.MIN_VALUE;

  /** Creates and starts a client, which calls {@code idle} after each operation. */
  interface ClientFactory {
    Client create(Consumer<Client> idle);
  }

  /**
   * The number of clients in addition to the regular ones.
   *
   * @param atOnce available as soon as all regular clients are busy
   * @param spread available, evenly over the time limit of an operation, while those are busy too
   */
  record ExtraClients(int atOnce, int spread) {
    static final ExtraClients NONE = new ExtraClients(0, 0);

    /** The longest delay of answers during which no operation waits for a client. */
    private static final double SHORT_DELAY_SECONDS = 0.025;

    private static final int LEAST_AT_ONCE = 4;

    /** The number of clients for a rate of {@code perSecond}. */
    static ExtraClients at(double perSecond, int spread) {
      return new ExtraClients(
          Math.max(LEAST_AT_ONCE, (int) Math.ceil(perSecond * SHORT_DELAY_SECONDS)), spread);
    }

    int all() {
      return atOnce + spread;
    }
  }

  /**
   * @param limit the time after which a stalled client gives up
   * @param shrinks whether the extra client used last is preferred, so that the others stay idle
   */
  ClientPool(
      Recorder clock,
      int regulars,
      ExtraClients extra,
      Duration limit,
      boolean shrinks,
      ClientFactory factory) {
    this.shrinks = shrinks;
    this.clock = clock;
    this.extra = extra;
    this.spreadIntervalNs = limit.toNanos() / Math.max(1, extra.spread());
    this.factory = factory;
    for (int i = 0; i < regulars; i++) {
      idleRegulars.add(factory.create(idleRegulars::add));
    }
  }

  /** Takes an idle client; called by one task only. */
  Optional<Client> take() {
    Client regular = idleRegulars.poll();
    if (regular != null) {
      return Optional.of(regular);
    }
    int busy = busyExtra.get();
    if (busy >= extra.all()) {
      return Optional.empty();
    }
    if (busy >= extra.atOnce()) {
      long now = clock.nowNs();
      if (now - lastSpreadNs < (now < hurryUntilNs ? spreadIntervalNs / 2 : spreadIntervalNs)) {
        return Optional.empty();
      }
      lastSpreadNs = now;
    }
    busyExtra.incrementAndGet();
    Client waiting = shrinks ? idleExtra.pollLast() : idleExtra.pollFirst();
    if (waiting != null) {
      return Optional.of(waiting);
    }
    return Optional.of(factory.create(this::returnExtra));
  }

  /**
   * Lets extra clients step in twice as often for as long as an operation may take. This makes up
   * for logins that were held back, which a proxy would pass to a new primary when it retries them.
   */
  void hurry() {
    hurryUntilNs = clock.nowNs() + spreadIntervalNs * extra.spread();
  }

  private void returnExtra(Client client) {
    idleExtra.add(client);
    busyExtra.decrementAndGet();
  }
}
