package dev.ordeal.analysis;

import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.evidence.LongTable;
import dev.ordeal.evidence.Sensor;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the times without samples of a sensor. A refused connection and a timeout are samples too;
 * only a gap between samples is a silence.
 */
public final class Silences {
  private record SensorTarget(Sensor sensor, String target) {}

  private final Map<SensorTarget, LongTable> samples = new HashMap<>();
  private final List<Event> watchEvents = new ArrayList<>();

  /** The last report of a watch that then ran on, but missed the final leader. */
  private final Optional<Long> stalledNs;

  Silences(Evidence evidence) {
    for (Event event : evidence.events()) {
      sensorTarget(event)
          .ifPresent(sensorTarget ->
              samples.computeIfAbsent(sensorTarget, any -> new LongTable(1)).add(event.atNs()));
      if (concernsLeaderKeyWatch(event)) {
        watchEvents.add(event);
      }
    }
    List<Event.LeaderKeyChanged> reports = evidence.list(Event.LeaderKeyChanged.class);
    stalledNs =
        evidence
            .of(Event.LeaderUnreported.class)
            .findFirst()
            .filter(missed -> ofStoppedWatch(missed.atNs() - 1, missed.atNs()).isEmpty())
            .filter(missed -> reports.isEmpty() || reports.getLast().atNs() <= missed.atNs())
            .map(_ -> reports.isEmpty() ? 0L : reports.getLast().atNs());
  }

  private static Optional<SensorTarget> sensorTarget(Event event) {
    return switch (event) {
      case Event.ServerSample sample -> Optional.of(new SensorTarget(Sensor.SERVER, sample.node()));
      case Event.CommitProbe probe -> Optional.of(new SensorTarget(Sensor.COMMIT, probe.node()));
      case Event.AgentSample sample -> Optional.of(new SensorTarget(Sensor.AGENT, sample.node()));
      case Event.StoreProbe probe -> Optional.of(new SensorTarget(Sensor.STORE, probe.member()));
      case Event.ProxySample sample -> Optional.of(new SensorTarget(Sensor.PROXY, sample.proxy()));
      case Event.ProxySilent silent -> Optional.of(new SensorTarget(Sensor.PROXY, silent.proxy()));
      case Event.AddressSample sample ->
          Optional.of(new SensorTarget(Sensor.ADDRESS, sample.member()));
      default -> Optional.empty();
    };
  }

  private static boolean concernsLeaderKeyWatch(Event event) {
    return switch (event) {
      case Event.SensorStarted started -> started.sensor() == Sensor.LEADER_KEY;
      case Event.SensorStopped stopped -> stopped.sensor() == Sensor.LEADER_KEY;
      default -> false;
    };
  }

  /** The longest silence between {@code fromNs} and {@code toNs} if it exceeds {@code maxNs}. */
  public Optional<Span> of(Sensor sensor, String target, long fromNs, long toNs, long maxNs) {
    long last = fromNs;
    Span longest = new Span(target, fromNs, fromNs);
    LongTable instants = samples.getOrDefault(new SensorTarget(sensor, target), new LongTable(1));
    for (int i = 0; i < instants.size(); i++) {
      long at = instants.get(i, 0);
      if (at >= toNs) {
        break;
      }
      if (at > last) {
        longest = longest(longest, new Span(target, last, at));
        last = at;
      }
    }
    longest = longest(longest, new Span(target, last, toNs));
    return longest.lengthNs() > maxNs ? Optional.of(longest) : Optional.empty();
  }

  private static Span longest(Span one, Span other) {
    return other.lengthNs() > one.lengthNs() ? other : one;
  }

  /**
   * The first time between {@code fromNs} and {@code toNs} during which the leader key was not
   * watched.
   */
  public Optional<Span> ofTheWatch(long fromNs, long toNs) {
    return ofStoppedWatch(fromNs, toNs)
        .or(() ->
            stalledNs
                .filter(ns -> ns < toNs)
                .map(ns -> new Span("leader key", Math.max(ns, fromNs), toNs)));
  }

  private Optional<Span> ofStoppedWatch(long fromNs, long toNs) {
    boolean watching = false;
    long notWatchedSince = fromNs;
    for (Event event : watchEvents) {
      boolean starts = event instanceof Event.SensorStarted;
      if (starts
          && !watching
          && event.atNs() > fromNs
          && notWatchedSince < Math.min(event.atNs(), toNs)) {
        return Optional.of(new Span("leader key", notWatchedSince, Math.min(event.atNs(), toNs)));
      }
      if (!starts && watching) {
        notWatchedSince = Math.max(fromNs, event.atNs());
      }
      watching = starts;
    }
    return watching || notWatchedSince >= toNs
        ? Optional.empty()
        : Optional.of(new Span("leader key", notWatchedSince, toNs));
  }

  /** Whether the leader key was watched all the time from {@code fromNs} to {@code toNs}. */
  public boolean isWatched(long fromNs, long toNs) {
    return ofTheWatch(fromNs, Math.max(toNs, fromNs + 1)).isEmpty();
  }
}
