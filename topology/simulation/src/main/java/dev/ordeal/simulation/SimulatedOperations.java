package dev.ordeal.simulation;

import dev.ordeal.agent.rest.RestRequest;
import dev.ordeal.agent.rest.RestResponse;
import dev.ordeal.environment.Link;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.running.AgentOperations;
import dev.ordeal.environment.running.Operation;
import dev.ordeal.names.NodeName;
import dev.ordeal.simulation.agent.RestCall;
import dev.ordeal.simulation.network.Network;
import dev.ordeal.world.Mailbox;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** Operations through the agents' REST API as in containers, without link faults. */
final class SimulatedOperations extends AgentOperations {
  private final Supplier<SimulatedCluster> running;
  private final Function<Duration, Optional<NodeName>> leader;

  /**
   * @param leader the current holder of the leader key, which gets the requests that any agent can
   *     handle
   */
  SimulatedOperations(
      Supplier<SimulatedCluster> running, Function<Duration, Optional<NodeName>> leader) {
    this.running = running;
    this.leader = leader;
  }

  @Override
  protected Answer replace(Operation.ReplaceAgent replacement, Duration limit) {
    return new Answer.None(
        "replace-agent is not supported in simulation, which runs only the reference agent");
  }

  @Override
  protected String agentName(NodeName node) {
    return node.value();
  }

  @Override
  protected Optional<NodeName> leader(Duration limit) {
    return leader.apply(limit);
  }

  @Override
  protected List<NodeName> nodes() {
    return running.get().plan().nodes();
  }

  @Override
  protected Answer send(Request request, Duration limit) {
    NodeName node = request.node();
    SimulatedCluster cluster = running.get();
    Mailbox<Optional<RestResponse>> answers = cluster.world().mailbox();
    RestCall call =
        new RestCall(
            cluster.network(),
            cluster.judge(),
            new Link(Network.JUDGE, node.value(), ServicePorts.REST),
            RestRequest.local(request.method(), request.path(), Optional.of(request.body())),
            answer -> answers.put(Optional.of(answer)),
            () -> answers.put(Optional.empty()));
    Optional<Optional<RestResponse>> answer = answers.take(limit);
    if (answer.isEmpty()) {
      call.giveUp();
      return new Answer.None(node + " does not answer");
    }
    return answer
        .get()
        .<Answer>map(each -> new Answer.Http(each.code(), each.body().orElse("")))
        .orElseGet(() -> new Answer.None(node + " refused the connection"));
  }
}
