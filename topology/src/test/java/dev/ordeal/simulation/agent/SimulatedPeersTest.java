package dev.ordeal.simulation.agent;

import dev.ordeal.agent.cycle.Peers;
import dev.ordeal.agent.peers.RestPeers;
import dev.ordeal.agent.rest.RestRequest;
import dev.ordeal.agent.rest.RestResponse;
import dev.ordeal.contracts.peers.PeersContract;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.simulation.delays.Delays;
import dev.ordeal.simulation.network.Host;
import dev.ordeal.simulation.network.Network;
import dev.ordeal.simulation.network.OsProcess;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Runs the peers contract over simulated links. */
final class SimulatedPeersTest implements PeersContract {
  @Override
  public void at(TestBody body) {
    SimulatedWorld.run(
        7,
        SimulationLimits.USUAL,
        world -> {
          Network network = new Network(world, Delays.shipped());
          OsProcess process = new OsProcess(network.host("one"), "agent");
          Peers peers =
              new RestPeers(
                  world,
                  world.group("agent"),
                  new SimulatedPeerCalls(world, network, process),
                  "test");
          List<Peer> others =
              List.of(
                  new SimulatedPeer(world, network, "two"),
                  new SimulatedPeer(world, network, "three"),
                  new SimulatedPeer(world, network, "four"));
          body.run(new SimulatedPlace(world, peers, others));
        });
  }

  private record SimulatedPlace(SimulatedWorld world, Peers peers, List<Peer> others)
      implements Place {}

  /** An agent with configurable answers. */
  private static final class SimulatedPeer implements Peer {
    private final Host host;
    private final AgentPort port;
    private int status = 503;
    private String body = "{}";
    private String lastRequest = "";

    SimulatedPeer(SimulatedWorld world, Network network, String name) {
      this.host = network.host(name);
      this.port =
          new AgentPort(
              world,
              new OsProcess(host, "agent"),
              world.group(name),
              this::answer,
              Delays.shipped().restAnswer());
      host.listen(ServicePorts.REST, port);
    }

    private RestResponse answer(RestRequest request) {
      lastRequest = request.method() + " " + request.path() + " " + request.body().text();
      return new RestResponse(
          status, "application/json", Map.of(), Optional.of(new RestResponse.Text(body)));
    }

    @Override
    public String name() {
      return host.name();
    }

    @Override
    public String address() {
      return "http://" + host.name() + ":" + ServicePorts.REST + "/patroni";
    }

    @Override
    public void respondWith(int newStatus, String newBody) {
      status = newStatus;
      body = newBody;
    }

    @Override
    public String lastRequest() {
      return lastRequest;
    }

    @Override
    public void freeze() {
      port.process().freeze();
    }

    @Override
    public void kill() {
      port.process().die();
      host.close(ServicePorts.REST, port);
    }
  }
}
