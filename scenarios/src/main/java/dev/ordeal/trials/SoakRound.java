package dev.ordeal.trials;

import dev.ordeal.containers.engine.AgentUse;
import dev.ordeal.engine.Judgement;
import dev.ordeal.safety.RunSafety;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * One round of a soak.
 *
 * @param number counted from 1
 * @param file the scenario that was run
 * @param run its run folder
 * @param lasted the duration including judgement
 * @param agents the resource use of every node's agent after settling; empty for a Compose
 *     environment
 */
public record SoakRound(
    int number,
    Path file,
    Path run,
    long seed,
    Judgement judgement,
    RunSafety safety,
    Duration lasted,
    List<AgentUse> agents) {
  public SoakRound {
    agents = List.copyOf(agents);
  }
}
