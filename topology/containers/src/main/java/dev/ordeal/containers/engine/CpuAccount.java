package dev.ordeal.containers.engine;

import com.github.dockerjava.api.exception.DockerException;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Recorder;
import dev.ordeal.world.Moment;
import dev.ordeal.world.TaskGroup;
import dev.ordeal.world.World;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Records the CPU time that each container uses during a run. A container's counter ends with it,
 * so all are read every second; the last second before a kill may be missing.
 */
public final class CpuAccount implements AutoCloseable {
  public static final String FILE = "cpu-time.tsv";

  private static final Duration INTERVAL = Duration.ofSeconds(1);

  private final List<Meter> meters = new ArrayList<>();
  private final World world;
  private final Moment start;
  private final TaskGroup tasks;
  private final Meter busy;
  private final Meter stolen;
  private final CpuCounters counters;
  private final Optional<Duration> normalAtStart;
  private final Optional<Duration> spareAtStart;
  private final List<Theft> thefts = new ArrayList<>();
  private Moment lastRead;

  /** A period between two readings that had steal time. */
  private record Theft(Moment from, Moment to, long stolenNs, long busyNs) {}

  CpuAccount(World world, CpuCounters counters) {
    this.world = world;
    start = world.monotonic();
    lastRead = start;
    busy = new Meter("whole machine", counters::ofMachine);
    stolen = new Meter("steal time", counters::stolen);
    this.counters = counters;
    normalAtStart = counters.atNormalPriority();
    spareAtStart = counters.spare();
    meters.addAll(List.of(busy, stolen));
    tasks = world.group("CPU time");
  }

  /** Counts from now until it is closed. */
  public static CpuAccount open(World world, List<MemberContainer> containers) {
    var counters = new CpuCounters(Path.of("/"));
    var account = new CpuAccount(world, counters);
    for (MemberContainer container : containers) {
      Optional<Path> group = group(container, counters);
      account.add(container.name().value(), () -> group.flatMap(counters::ofGroup));
    }
    account.add("Ordeal", () -> ProcessHandle.current().info().totalCpuDuration());

    account.tasks.spawn(
        "read counters",
        () -> {
          while (true) {
            world.sleep(INTERVAL);
            account.read();
          }
        });
    return account;
  }

  private static Optional<Path> group(MemberContainer container, CpuCounters counters) {
    try {
      var found = container.inspect();
      return Optional.ofNullable(found.getState().getPidLong())
          .flatMap(pid -> counters.group(found.getId(), pid));
    } catch (DockerException gone) {
      return Optional.empty();
    }
  }

  void add(String part, Supplier<Optional<Duration>> counter) {
    meters.add(meters.indexOf(busy), new Meter(part, counter));
  }

  synchronized void read() {
    long stolenBefore = stolen.usedNs;
    long busyBefore = busy.usedNs;
    meters.forEach(Meter::read);
    Moment now = world.monotonic();
    if (stolen.usedNs > stolenBefore) {
      thefts.add(new Theft(lastRead, now, stolen.usedNs - stolenBefore, busy.usedNs - busyBefore));
    }
    lastRead = now;
  }

  /** Records the load of the machine since the start, and the steal time since the last call. */
  public synchronized void recordLoad(Recorder recorder) {
    read();
    long nowNs = recorder.nowNs();
    Optional<Long> normalNs = growth(normalAtStart, counters.atNormalPriority());
    Optional<Long> spareNs = growth(spareAtStart, counters.spare());
    if (normalNs.isPresent() && spareNs.isPresent()) {
      recorder.record(new Event.CpuLoad(nowNs, normalNs.get(), spareNs.get()));
    }
    for (Theft theft : thefts) {
      recorder.record(
          new Event.CpuStolen(
              nowNs,
              nowNs - lastRead.since(theft.from()).toNanos(),
              nowNs - lastRead.since(theft.to()).toNanos(),
              theft.stolenNs(),
              theft.busyNs()));
    }
    thefts.clear();
  }

  /** The kernel's counters of idle time and waits for I/O can fall slightly. */
  private static Optional<Long> growth(Optional<Duration> start, Optional<Duration> now) {
    return start.flatMap(from -> now.map(to -> Math.max(0, to.minus(from).toNanos())));
  }

  /** One line for each part: its seconds, and how many CPUs it kept busy on average. */
  public synchronized String table() {
    read();
    double elapsed = Math.max(1, world.monotonic().since(start).toNanos());
    var table = new StringBuilder("part\tseconds\tCPUs\n");
    for (Meter meter : meters) {
      table.append(
          meter.isObserved
              ? String.format(
                  Locale.ROOT,
                  "%s\t%.2f\t%.2f\n",
                  meter.part,
                  meter.usedNs / 1e9,
                  meter.usedNs / elapsed)
              : meter.part + "\tnot observed\tnot observed\n");
    }
    return table.toString();
  }

  @Override
  public void close() {
    tasks.kill();
  }

  private static final class Meter {
    private final String part;
    private final Supplier<Optional<Duration>> counter;
    private final boolean isObserved;
    private long lastNs;
    private long usedNs;

    Meter(String part, Supplier<Optional<Duration>> counter) {
      this.part = part;
      this.counter = counter;
      Optional<Duration> first = counter.get();
      isObserved = first.isPresent();
      lastNs = first.orElse(Duration.ZERO).toNanos();
    }

    /** A counter that has fallen belongs to a restarted container. */
    void read() {
      counter
          .get()
          .map(Duration::toNanos)
          .ifPresent(now -> {
            usedNs += now < lastNs ? now : now - lastNs;
            lastNs = now;
          });
    }
  }
}
