package dev.ordeal.containers;

import static dev.ordeal.containers.Started.LIMIT;
import static dev.ordeal.containers.Started.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.containers.addresses.AddressPlan;
import dev.ordeal.environment.fault.Cut;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.Plans;
import dev.ordeal.environment.running.AppliedFault;
import dev.ordeal.names.NodeName;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/** No traffic of ZooKeeper or Consul bypasses the links. */
@Tag("container")
@Tag("full")
class StoreLinksIT {
  private static final int ALIVE = 1;

  private static EnvironmentPlan plan(String store) {
    return Plans.read("links", "{ store: " + store + ", agent: { kind: patroni } }");
  }

  @Test
  void five_members_of_zookeeper_connect_only_through_links() {
    try (var started = new Started(plan("{ kind: zookeeper, members: 5 }"))) {
      assertNoDirectConnection(started);
    }
  }

  @Test
  void the_gossip_of_consul_stops_at_a_cut_link_and_resumes() throws Exception {
    try (var started = new Started(plan("{ kind: consul }"))) {
      var server = new NodeName("consul1");
      var isolated = new NodeName("consul3");
      eventually(() -> alive(started, server).size() == 6);
      assertNoDirectConnection(started);
      // Consul logs this when a peer answers its probes by TCP, but not by UDP.
      assertThat(started.member(server).container().getLogs()).doesNotContain("misconfigured");
      List<Cut.Flow> flows =
          started.environment.links().stream()
              .filter(link -> List.of(link.source(), link.destination()).contains(isolated.value()))
              .map(link -> new Cut.Flow(link, true, true))
              .toList();
      for (Cut.Manner manner : Cut.Manner.values()) {
        AppliedFault cut = started.applyAndCheck(new Cut(flows, manner));
        eventually(() ->
            alive(started, server)
                .equals(List.of("consul1", "consul2", "node1", "node2", "node3")));
        cut.heal();
        eventually(
            () -> alive(started, server).size() == 6 && alive(started, isolated).size() == 6);
      }
    }
  }

  private static List<String> alive(Started started, NodeName server) throws IOException {
    String address = started.environment.containers().addresses().of(server);
    var connection =
        URI.create("http://" + address + ":8500/v1/agent/members").toURL().openConnection();
    connection.setConnectTimeout((int) LIMIT.toMillis());
    connection.setReadTimeout((int) LIMIT.toMillis());
    try (var answer = connection.getInputStream()) {
      return JsonMapper.shared()
          .readTree(answer)
          .valueStream()
          .filter(member -> member.path("Status").asInt() == ALIVE)
          .map(member -> member.path("Name").asString())
          .sorted()
          .toList();
    }
  }

  private static void assertNoDirectConnection(Started started) {
    AddressPlan addresses = started.environment.containers().addresses();
    for (NodeName member : started.environment.plan().store().members()) {
      List<String> peers = remoteAddresses(started, member);
      assertThat(peers).as("peers of %s", member).contains(addresses.toxiproxy());
      assertThat(peers.stream().flatMap(peer -> addresses.memberAt(peer).stream()))
          .as("members that are connected directly to %s", member)
          .isSubsetOf(member.value());
    }
  }

  /**
   * The kernel prints IPv4 addresses in hexadecimal and in reverse, also at the end of IPv6 ones.
   */
  private static List<String> remoteAddresses(Started started, NodeName member) {
    return started
        .member(member)
        .exec("root", LIMIT, "sh", "-c", "cat /proc/net/tcp*")
        .output()
        .lines()
        .map(line -> line.strip().split(" +", -1)[2])
        .filter(remote -> remote.contains(":"))
        .map(remote -> remote.substring(remote.indexOf(':') - 8, remote.indexOf(':')))
        .map(hex ->
            IntStream.of(6, 4, 2, 0)
                .mapToObj(at -> Integer.toString(Integer.parseInt(hex, at, at + 2, 16)))
                .collect(Collectors.joining(".")))
        .toList();
  }
}
