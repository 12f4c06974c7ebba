package dev.ordeal.environment.fault;

import dev.ordeal.environment.Link;
import java.time.Duration;
import java.util.List;

/**
 * Data on the links arrives in small pieces of about {@code averageBytes} with a {@code pause}
 * between them. Exercises code that expects each read to return one whole message.
 */
public record Slice(List<Link> links, int averageBytes, Duration pause) implements Fault.OnLinks {
  public Slice {
    links = List.copyOf(links);
  }

  @Override
  public FaultType type() {
    return FaultType.SLICE;
  }
}
