package dev.ordeal.agent.policy.model;

import dev.ordeal.world.Moment;
import java.util.List;

/**
 * A leader race that nobody has won yet.
 *
 * @param since since when this node and the same other replicas have been free to run
 * @param replicas those that have answered, by name
 */
public record RaceMemory(Moment since, List<String> replicas) {
  public RaceMemory {
    replicas = List.copyOf(replicas);
  }
}
