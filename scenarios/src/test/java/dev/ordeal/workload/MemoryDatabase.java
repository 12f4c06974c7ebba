package dev.ordeal.workload;

import dev.ordeal.environment.running.Session;
import dev.ordeal.environment.running.SessionFailure;
import dev.ordeal.environment.running.Sessions;
import dev.ordeal.evidence.ClientOutcome;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** An in-memory database that can refuse sessions and lose answers. */
final class MemoryDatabase implements Sessions {
  /** How the database behaves. */
  enum Mode {
    WELL,
    /** Appends are refused, as on a standby. */
    READ_ONLY,
    /** New sessions are refused. */
    REFUSING,
    /** New sessions wait in a queue. */
    SLOW_LOGINS,
    /** Statements are executed, but never answered. */
    SILENT
  }

  /** How long a login takes in mode {@link Mode#SLOW_LOGINS}. */
  static final Duration SLOW_LOGIN = Duration.ofSeconds(15);

  private final World world;
  private volatile Duration latency;
  private final Map<String, Long> registers = new ConcurrentHashMap<>();
  private final List<String> rows = new ArrayList<>();
  private final AtomicInteger open = new AtomicInteger();
  private volatile Mode mode = Mode.WELL;

  MemoryDatabase(World world, Duration latency) {
    this.world = world;
    this.latency = latency;
  }

  void setLatency(Duration next) {
    latency = next;
  }

  void setMode(Mode next) {
    mode = next;
  }

  synchronized List<String> rows() {
    return List.copyOf(rows);
  }

  private synchronized void insert(String row) {
    rows.add(row);
  }

  @Override
  public Session open(Entry entry, Duration limit) throws SessionFailure {
    if (mode == Mode.REFUSING) {
      throw new SessionFailure(ClientOutcome.DEFINITE, "refused", "refused", new Exception());
    }
    if (mode == Mode.SLOW_LOGINS) {
      if (limit.compareTo(SLOW_LOGIN) < 0) {
        world.sleep(limit);
        throw new SessionFailure(ClientOutcome.DEFINITE, "timeout", "timeout", new Exception());
      }
      world.sleep(SLOW_LOGIN);
    }
    open.incrementAndGet();
    return new MemorySession();
  }

  /** The number of open sessions. */
  int open() {
    return open.get();
  }

  private final class MemorySession implements Session {
    private boolean broken;

    @Override
    public Optional<String> servedBy() {
      return Optional.of("node1");
    }

    private void answer(Duration limit) throws SessionFailure {
      if (broken) {
        throw new IllegalStateException("a session was used after it had failed");
      }
      if (mode == Mode.WELL || mode == Mode.SLOW_LOGINS) {
        world.sleep(latency);
        return;
      }
      broken = true;
      if (mode == Mode.SILENT) {
        world.sleep(limit);
        throw new SessionFailure(ClientOutcome.INDEFINITE, "silent", "silent", new Exception());
      }
      throw new SessionFailure(ClientOutcome.INDEFINITE, "reset", "reset", new Exception());
    }

    @Override
    public Served append(String writer, long number, Duration limit) throws SessionFailure {
      if (mode == Mode.READ_ONLY) {
        throw new SessionFailure(ClientOutcome.DEFINITE, "25006", "read-only", new Exception());
      }
      insert(writer + ":" + number);
      answer(limit);
      return new Served("node1", 1);
    }

    @Override
    public Read readLatest(String writer, Duration limit) throws SessionFailure {
      answer(limit);
      return new Read("node2", 1, 0);
    }

    @Override
    public Read readRegister(String key, Duration limit) throws SessionFailure {
      answer(limit);
      return new Read("node1", 1, registers.getOrDefault(key, 0L));
    }

    @Override
    public Served writeRegister(String key, long value, Duration limit) throws SessionFailure {
      registers.put(key, value);
      answer(limit);
      return new Served("node1", 1);
    }

    @Override
    public Swapped compareAndSet(String key, long expected, long value, Duration limit)
        throws SessionFailure {
      boolean swapped = registers.getOrDefault(key, 0L) == expected;
      if (swapped) {
        registers.put(key, value);
      }
      answer(limit);
      return new Swapped("node1", 1, swapped);
    }

    @Override
    public void close() {
      open.decrementAndGet();
    }
  }
}
