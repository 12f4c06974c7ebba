package dev.ordeal.engine;

import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Sensor;
import dev.ordeal.language.Scenario.DisabledSensor;
import dev.ordeal.names.NodeName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Detects when the sensors of a starting run sample at their intended rate. Warm-up starts only
 * then, and earlier events are not judged by these sensors.
 */
final class SensorReadiness implements Consumer<Event> {
  private static final int STEADY_SAMPLES = 25;

  /** After an earlier trial, no class is loaded and no server starts any more. */
  private static final int STEADY_SAMPLES_WHEN_WARM = 10;

  private static final long LONGEST_GAP_NS = 200_000_000;

  private final Map<String, SampleCounter> commits = new HashMap<>();
  private boolean leaderKeySeen;

  private static final class SampleCounter {
    int steadySamples;
    long lastNs = Long.MIN_VALUE / 2;

    void sampled(long atNs) {
      steadySamples = atNs - lastNs <= LONGEST_GAP_NS ? steadySamples + 1 : 0;
      lastNs = atNs;
    }
  }

  @Override
  public synchronized void accept(Event event) {
    switch (event) {
      case Event.LeaderKeyChanged _ -> leaderKeySeen = true;
      case Event.CommitProbe probe ->
          commits.computeIfAbsent(probe.node(), _ -> new SampleCounter()).sampled(probe.atNs());
      default -> {}
    }
  }

  /** Restarts the count of steady samples. */
  synchronized void reset() {
    commits.values().forEach(counter -> counter.steadySamples = 0);
  }

  /** What is not being sampled yet, except where a sensor is switched off. */
  synchronized List<String> missing(
      List<NodeName> nodes, List<DisabledSensor> off, boolean isWarm) {
    int needed = isWarm ? STEADY_SAMPLES_WHEN_WARM : STEADY_SAMPLES;
    List<String> missing = new ArrayList<>();
    if (!leaderKeySeen && off.stream().noneMatch(each -> each.sensor() == Sensor.LEADER_KEY)) {
      missing.add("the leader has not been reported");
    }
    for (NodeName node : nodes) {
      SampleCounter counter = commits.get(node.value());
      if (!isOff(node, off) && (counter == null || counter.steadySamples < needed)) {
        missing.add("test writes on " + node + " are late");
      }
    }
    return missing;
  }

  private static boolean isOff(NodeName node, List<DisabledSensor> off) {
    return off.stream()
        .anyMatch(each ->
            each.sensor() == Sensor.COMMIT
                && (each.target().equals("any") || each.target().equals(node.value())));
  }
}
