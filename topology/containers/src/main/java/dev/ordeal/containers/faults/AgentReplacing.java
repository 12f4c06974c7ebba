package dev.ordeal.containers.faults;

import dev.ordeal.environment.plan.AgentPlan;
import dev.ordeal.environment.running.FaultUnavailable;
import dev.ordeal.live.faults.Stopping;
import dev.ordeal.live.operations.PatroniManager;
import dev.ordeal.live.probes.StoreProbes;
import dev.ordeal.names.NodeName;
import dev.ordeal.yaml.Scalars;
import java.io.IOException;
import java.time.Duration;

/**
 * Replaces one agent by another, as in a migration: a clean stop, which also stops the server
 * except in maintenance mode, and a start on the same data.
 */
public record AgentReplacing(FaultContext context) implements PatroniManager.Replacement {
  private static final String KIND_FILE = "/run/ordeal/agent-kind";
  private static final Duration STORE_LIMIT = Duration.ofSeconds(2);

  /**
   * Whether the store answers and has maintenance mode on, which agents learn in their next cycle.
   */
  @Override
  public boolean isMaintenanceConfigured() throws FaultUnavailable {
    return context
        .store()
        .get(context.agentKeys().prefix() + "config", STORE_LIMIT)
        .flatMap(StoreProbes.Entry::value)
        .filter(PatroniManager::hasPause)
        .isPresent();
  }

  /**
   * Returns as soon as the new agent was started.
   *
   * @throws FaultUnavailable where no agent runs, or the node's image lacks the new one
   * @throws IOException when the old agent does not end
   */
  @Override
  public void replace(NodeName node, AgentPlan.Kind by) throws IOException, FaultUnavailable {
    var processes = new NodeProcesses(context.machine(node));
    String pid = processes.agent();
    String program = "/opt/ordeal/agents/" + Scalars.word(by) + "/agent";
    if (!processes.run("test", "-x", program).ok()) {
      throw new FaultUnavailable(
          "the image of "
              + node
              + " does not contain the "
              + Scalars.word(by)
              + " agent; use the image of the reference agent");
    }
    Stopping.stop(context, processes, pid, () -> processes.signal("TERM", pid));
    new FaultControlFile(processes.node(), KIND_FILE).write(Scalars.word(by));
    processes.startAgent();
  }
}
