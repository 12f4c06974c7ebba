package dev.ordeal.live.sessions;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Hard limits on JDBC calls. The driver's own query timeout sends a cancel, which a frozen server
 * does not read, and its socket timeout begins again with each read; closing the socket under the
 * call always ends it.
 */
public final class JdbcDeadlines {
  private static final ScheduledThreadPoolExecutor TIMER = timer();

  private JdbcDeadlines() {}

  private static ScheduledThreadPoolExecutor timer() {
    ScheduledThreadPoolExecutor timer =
        new ScheduledThreadPoolExecutor(1, Thread.ofPlatform().daemon().name("aborts").factory());
    timer.setRemoveOnCancelPolicy(true);
    // The thread is woken for each task that becomes the next one due; this one usually remains so.
    var _ = timer.scheduleWithFixedDelay(() -> {}, 0, 250, TimeUnit.MILLISECONDS);
    return timer;
  }

  /** Aborts {@code connection} after {@code limit} unless closed before. */
  public static Abort after(Duration limit, Connection connection) {
    Abort abort = new Abort(connection);
    abort.timer = TIMER.schedule(abort, limit.toNanos(), TimeUnit.NANOSECONDS);
    return abort;
  }

  /** A scheduled abort of a connection. */
  public static final class Abort implements Runnable, AutoCloseable {
    private final Connection connection;
    private final AtomicBoolean decided = new AtomicBoolean();
    private volatile boolean fired;
    private @Nullable ScheduledFuture<?> timer;

    private Abort(Connection connection) {
      this.connection = connection;
    }

    @Override
    public void run() {
      if (decided.compareAndSet(false, true)) {
        fired = true;
        try {
          connection.abort(Runnable::run);
        } catch (SQLException e) {
          // The connection is gone already.
        }
      }
    }

    /** Whether the limit has expired. */
    public boolean fired() {
      return fired;
    }

    @Override
    public void close() {
      if (decided.compareAndSet(false, true) && timer != null) {
        timer.cancel(false);
      }
    }
  }
}
