package dev.ordeal.workload;

import dev.ordeal.environment.running.Session;
import dev.ordeal.environment.running.SessionFailure;
import dev.ordeal.environment.running.Sessions;
import dev.ordeal.environment.running.Sessions.Entry;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Recorder;
import dev.ordeal.language.WorkloadPlan;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.TaskGroup;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Thousands of clients that keep a session through the primary port, as the pools of many
 * application servers do. Each sends one statement per interval, and so notices when its session is
 * lost. It then logs in again and again until it is served. Only interruptions are recorded.
 */
final class IdleClients {
  private static final Entry PRIMARY = new Entry.Primary();
  private static final int FIRST_LOGINS_AT_ONCE = 4;
  private static final Duration SHORTEST_PAUSE = Duration.ofMillis(500);
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(8);

  private final World world;
  private final Recorder recorder;
  private final Sessions sessions;
  private final WorkloadPlan.IdleClients plan;
  private final Duration statementLimit;
  private final boolean reconnectAtOnce;
  private final List<Client> clients = new ArrayList<>();
  private final Mailbox<Boolean> firstLogins;
  private final AtomicLong lastWakeNs = new AtomicLong(-1);
  private volatile boolean stopped;

  IdleClients(World world, Recorder recorder, Sessions sessions, WorkloadPlan workload) {
    this.world = world;
    this.recorder = recorder;
    this.sessions = sessions.ofIdleClients();
    this.plan = workload.idle().orElseThrow();
    this.statementLimit = workload.statementLimit();
    this.reconnectAtOnce = workload.reconnect() == WorkloadPlan.Reconnect.ALL_AT_ONCE;
    this.firstLogins = world.mailbox();
  }

  /** Starts the clients, which log in a few at a time. */
  void start(TaskGroup group) {
    for (int i = 0; i < plan.count(); i++) {
      clients.add(new Client(i + 1));
    }
    IntStream.range(0, FIRST_LOGINS_AT_ONCE).forEach(_ -> firstLogins.put(true));
    clients.forEach(client -> group.spawn("idle client " + client.number, client::run));
  }

  /**
   * The number of clients whose session works, as far as a query since {@code sinceNs} has shown.
   */
  int servedSince(long sinceNs) {
    return (int) clients.stream().filter(client -> client.isServedSince(sinceNs)).count();
  }

  /** Records the clients that are still waiting; nothing is recorded afterwards. */
  void stop() {
    stopped = true;
    clients.forEach(client -> client.endInterruption(false));
  }

  /** The first client that is served again after an outage wakes all others. */
  private void wakeAll(long failedNs) {
    long last = lastWakeNs.get();
    if (last < failedNs && lastWakeNs.compareAndSet(last, Long.MAX_VALUE)) {
      clients.forEach(client -> client.wake.put(true));
      // Clients that notice the loss because of this call must not start another one.
      lastWakeNs.set(recorder.nowNs() + plan.interval().toNanos());
    }
  }

  private final class Client {
    private final int number;
    private final Mailbox<Boolean> wake = world.mailbox();
    private final RandomGenerator jitter;
    private @Nullable Session session;
    private long lastServedNs = -1;
    private long failedNs = -1;
    private int logins;
    private String error = "";

    Client(int number) {
      this.number = number;
      this.jitter = world.random("idle client " + number);
    }

    void run() {
      try {
        firstLogins.take(Duration.ofDays(1));
        boolean served = query();
        firstLogins.put(true);
        Duration pause = plan.interval().multipliedBy(number).dividedBy(plan.count());
        Duration backoff = SHORTEST_PAUSE;
        while (true) {
          if (served) {
            backoff = SHORTEST_PAUSE;
            wake.take(pause);
            pause = plan.interval();
          } else {
            wake.take(Duration.ofNanos(jitter.nextLong(backoff.toNanos())));
            backoff = Collections.min(List.of(backoff.multipliedBy(2), LONGEST_PAUSE));
          }
          served = query();
        }
      } finally {
        drop();
      }
    }

    private boolean query() {
      try {
        Session open = session;
        if (open == null) {
          countLogin();
          open = sessions.open(PRIMARY, plan.loginLimit());
          session = open;
        }
        long sentNs = recorder.nowNs();
        // It matches no row, so it writes no WAL; but a standby refuses it.
        open.compareAndSet("idle", -1, -1, statementLimit);
        served(sentNs);
        return true;
      } catch (SessionFailure failure) {
        drop();
        failed(failure.error());
        return false;
      }
    }

    private synchronized void countLogin() {
      logins++;
    }

    private synchronized void failed(String reason) {
      error = reason;
      if (failedNs < 0) {
        failedNs = recorder.nowNs();
        logins = 0;
      }
    }

    private synchronized void served(long sentNs) {
      if (stopped) {
        return;
      }
      if (failedNs >= 0 && reconnectAtOnce) {
        wakeAll(failedNs);
      }
      endInterruption(true);
      failedNs = -1;
      lastServedNs = sentNs;
    }

    synchronized void endInterruption(boolean servedAgain) {
      if (failedNs >= 0) {
        recorder.record(
            new Event.ClientInterrupted(
                recorder.nowNs(), number, lastServedNs, failedNs, servedAgain, logins, error));
      }
    }

    synchronized boolean isServedSince(long sinceNs) {
      return failedNs < 0 && lastServedNs >= sinceNs;
    }

    private void drop() {
      Session old = session;
      session = null;
      if (old != null) {
        old.close();
      }
    }
  }
}
