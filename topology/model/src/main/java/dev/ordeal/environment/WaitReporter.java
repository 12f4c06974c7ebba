package dev.ordeal.environment;

import dev.ordeal.world.Moment;
import dev.ordeal.world.RealWorld;
import dev.ordeal.world.TaskGroup;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Tells a listener what the process is {@link Waiting} for, once a wait has lasted 5 s. */
public final class WaitReporter implements AutoCloseable {
  private static final Duration QUIET_TIME = Duration.ofSeconds(5);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  private final Listener listener;
  private final Map<Waiting, Moment> firstSeen = new HashMap<>();
  private @Nullable TaskGroup tasks;
  private boolean closed;

  /** Called several times a second. */
  @FunctionalInterface
  public interface Listener {
    /**
     * Shows the current state.
     *
     * @param report empty while no wait has lasted long enough
     */
    void update(Optional<Report> report, Moment now);
  }

  /**
   * What is awaited.
   *
   * @param elapsed since the outermost of the nested waits began
   */
  public record Report(String subject, String detail, Duration elapsed) {
    /** {@code waiting for the cluster to become healthy (12 s): node2 is not streaming}. */
    public String text() {
      return "waiting for %s (%d s)%s"
          .formatted(subject, elapsed.toSeconds(), detail.isEmpty() ? "" : ": " + detail)
          .replaceAll("[\\s\\p{Cc}]+", " ");
    }
  }

  WaitReporter(Listener listener) {
    this.listener = listener;
  }

  /** Reports to {@code listener} until it is closed. */
  public static WaitReporter start(Listener listener) {
    World world = RealWorld.of(0);
    var reporter = new WaitReporter(listener);
    TaskGroup group = world.group("waits");
    reporter.tasks = group;
    group.spawn(
        "report",
        () -> {
          while (true) {
            reporter.poll(Waiting.open(), world.monotonic());
            world.sleep(POLL_INTERVAL);
          }
        });
    return reporter;
  }

  /**
   * A listener for a log or a pipe: prints a line when what is awaited has changed, at most every 2
   * s, and otherwise every 20 s.
   */
  public static Listener lines(Consumer<String> print) {
    return new Lines(print);
  }

  synchronized void poll(List<Waiting> open, Moment now) {
    if (closed) {
      return;
    }
    firstSeen.keySet().retainAll(open);
    open.forEach(waiting -> firstSeen.putIfAbsent(waiting, now));
    Duration elapsed =
        open.isEmpty() ? Duration.ZERO : now.since(firstSeen.getOrDefault(open.getFirst(), now));
    listener.update(
        elapsed.compareTo(QUIET_TIME) < 0
            ? Optional.empty()
            : Optional.of(new Report(open.getLast().subject(), open.getLast().detail(), elapsed)),
        now);
  }

  @Override
  public synchronized void close() {
    closed = true;
    listener.update(Optional.empty(), new Moment(0));
    if (tasks != null) {
      tasks.kill();
    }
  }

  private static final class Lines implements Listener {
    private static final Duration SHORTEST_GAP = Duration.ofSeconds(2);
    private static final Duration LONGEST_GAP = Duration.ofSeconds(20);

    private final Consumer<String> print;
    private @Nullable Printed last;

    private record Printed(Report report, Moment at) {}

    Lines(Consumer<String> print) {
      this.print = print;
    }

    @Override
    public void update(Optional<Report> report, Moment now) {
      if (report.isEmpty()) {
        last = null;
      } else if (last == null || isDue(last, report.get(), now)) {
        last = new Printed(report.get(), now);
        print.accept("ordeal: " + report.get().text());
      }
    }

    private static boolean isDue(Printed last, Report next, Moment now) {
      boolean unchanged =
          last.report().subject().equals(next.subject())
              && last.report().detail().equals(next.detail());
      return now.since(last.at()).compareTo(unchanged ? LONGEST_GAP : SHORTEST_GAP) >= 0;
    }
  }
}
