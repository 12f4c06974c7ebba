package dev.ordeal.containers.faults;

import static dev.ordeal.environment.running.InjectedFault.effectIf;

import dev.ordeal.environment.running.InjectedFault;
import dev.ordeal.live.probes.StoreProbes.Fsyncs;
import java.io.IOException;
import java.util.Optional;

/**
 * Checks a store member's own statistics for slow fsync calls, to see that a slow disk took effect.
 * It considers only the calls since the previous check, because over a longer time fast calls would
 * hide a slow one.
 */
final class SlowFsyncs implements InjectedFault.Check {
  private final Statistics statistics;
  private final long minimumMillis;
  private Fsyncs before;

  /** Queries the member. */
  interface Statistics {
    Fsyncs read() throws IOException;
  }

  SlowFsyncs(Statistics statistics, long minimumMillis) throws IOException {
    this.statistics = statistics;
    this.minimumMillis = minimumMillis;
    this.before = statistics.read();
  }

  @Override
  public Optional<String> run() throws IOException {
    Fsyncs now = statistics.read();
    double calls = now.calls() - before.calls();
    long millis = Math.round((now.seconds() - before.seconds()) * 1000 / calls);
    before = now;
    return effectIf(
        calls > 0 && millis >= minimumMillis,
        "the store waited " + millis + " ms for an fsync of its log");
  }
}
