package dev.ordeal.environment.fault;

import dev.ordeal.environment.Link;
import java.util.List;

/**
 * Every open connection on the links is reset (RST) once; new ones work normally. Exercises
 * reconnecting. Nothing to heal.
 */
public record Reset(List<Link> links) implements Fault.OnLinks {
  public Reset {
    links = List.copyOf(links);
  }

  @Override
  public FaultType type() {
    return FaultType.RESET;
  }
}
