package dev.ordeal.environment.fault;

import dev.ordeal.environment.Link;
import java.util.List;

/** The links carry at most {@code bytesPerSecond} in each direction. Exercises replication lag. */
public record Throttle(List<Link> links, long bytesPerSecond) implements Fault.OnLinks {
  /** The lowest rate, in bytes per second: Toxiproxy's unit is a kilobyte per second. */
  public static final long LEAST = 1_000;

  public Throttle {
    links = List.copyOf(links);
  }

  @Override
  public FaultType type() {
    return FaultType.THROTTLE;
  }
}
