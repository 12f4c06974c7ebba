package dev.ordeal.simulation.ports;

import dev.ordeal.agent.cycle.AgentParts;
import dev.ordeal.agent.cycle.Dcs;
import dev.ordeal.agent.cycle.Postgres;
import dev.ordeal.names.NodeName;
import dev.ordeal.world.SimulatedWorld;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Records the agents' changes to the store and to their servers. */
public final class TurningPoints {
  private static final List<String> STORE_CALLS =
      List.of(
          "takeLeaderKey",
          "takeLeaderKeyToBePromoted",
          "moveLeaderKey",
          "handLeaderKey",
          "releaseLeaderKey",
          "renewLease",
          "createInitialize",
          "clearFailover",
          "writeFailsafe",
          "claimTimeline",
          "writeHistory",
          "writeSync",
          "deleteSync",
          "openBallot",
          "vote",
          "closeBallot",
          "takeOver");
  private static final List<String> SERVER_CALLS =
      List.of(
          "bootstrap",
          "copyFrom",
          "startAsPrimary",
          "startAsReplica",
          "rewind",
          "follow",
          "disconnect",
          "promote",
          "stop",
          "checkpoint",
          "setSynchronousNames");

  private final SimulatedWorld world;
  private final List<TurningPoint> points = new ArrayList<>();

  public TurningPoints(SimulatedWorld world) {
    this.world = world;
  }

  /** Adds recording to the parts of one agent. */
  public AgentParts observed(NodeName node, AgentParts parts) {
    return new AgentParts(
        parts.world(),
        parts.policy(),
        parts.identity(),
        parts.addresses(),
        parts.tags(),
        parts.canBootstrap(),
        parts.bootstrapConfiguration(),
        parts.settings(),
        InterceptedPort.on(Dcs.class, parts.dcs(), recording(node, STORE_CALLS)),
        InterceptedPort.on(Postgres.class, parts.postgres(), recording(node, SERVER_CALLS)),
        parts.peers(),
        parts.guard(),
        parts.watchdog(),
        parts.log(),
        parts.reload(),
        parts.onExit());
  }

  private Map<String, InterceptedPort.Interceptor> recording(NodeName node, List<String> calls) {
    Map<String, InterceptedPort.Interceptor> interceptors = new TreeMap<>();
    for (String call : calls) {
      interceptors.put(
          call,
          (_, invocation) -> {
            add(node, call + " begins");
            try {
              return invocation.proceed();
            } finally {
              add(node, call + " has ended");
            }
          });
    }
    return interceptors;
  }

  private void add(NodeName node, String what) {
    points.add(new TurningPoint(world.nanos(), node, what));
  }

  /** All recorded points in the order of time. */
  public List<TurningPoint> all() {
    return List.copyOf(points);
  }
}
