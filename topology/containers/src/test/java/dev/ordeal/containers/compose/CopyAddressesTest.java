package dev.ordeal.containers.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.containers.addresses.Ipv4Range;
import dev.ordeal.environment.Link;
import dev.ordeal.environment.plan.ComposePlan;
import dev.ordeal.environment.plan.ComposePlans;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.StoragePlan;
import dev.ordeal.live.network.Endpoint;
import dev.ordeal.names.NodeName;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/** Who has which address and port in a copy, and which connections go through links. */
class CopyAddressesTest {
  private static final Link REPLICATION = new Link("patroni1", "patroni2", 5432);
  private static final Link WRITES = new Link(Link.CLIENTS, "haproxy", 5000);

  private final EnvironmentPlan plan = ComposePlans.demo(Path.of("docker-compose.yml"));

  @Test
  void each_link_has_a_port_of_toxiproxy_and_leads_to_the_service_s_own() {
    CopyAddresses addresses = addresses(plan, "{}", Map.of("default", "198.18.64.0/22"));
    assertThat(addresses.links().stream().map(addresses::listen)).doesNotHaveDuplicates();
    assertThat(addresses.listen(REPLICATION).address()).isEqualTo(addresses.toxiproxy());
    Endpoint server = addresses.of(new NodeName("patroni2"), 5432);
    assertThat(addresses.memberAt(server.address())).contains("patroni2");
    assertThat(new CopyRules(addresses).redirects("patroni1"))
        .contains(
            "ip daddr %s tcp dport 5432 dnat to %s\n"
                .formatted(server.address(), addresses.listen(REPLICATION)))
        .as("to itself")
        .doesNotContain("daddr " + addresses.of(new NodeName("patroni1")) + " ");
  }

  /** Its pg_hba.conf may name its peers, and the port may be another than usual. */
  @Test
  void a_server_sees_its_peers_behind_the_links() {
    CopyAddresses addresses = addresses(plan, "{}", Map.of("default", "198.18.64.0/22"));
    Endpoint arrival = addresses.upstream(REPLICATION);
    assertThat(new CopyRules(addresses).arrivals("patroni2"))
        .contains(
            "ip daddr %s tcp dport %d dnat to %s:5432\n"
                .formatted(arrival.address(), arrival.port(), arrival.address()))
        .contains(
            "ct original proto-dst %d snat to %s\n"
                .formatted(arrival.port(), addresses.of(new NodeName("patroni1"))));
  }

  @Test
  void a_service_keeps_the_port_and_the_address_that_its_file_gives_it() {
    ComposePlan compose = ComposePlan.of(plan);
    TreeMap<String, ComposePlan.Member> members = new TreeMap<>(compose.members());
    members.put("patroni2", new ComposePlan.Member("patroni2", new TreeMap<>(Map.of(5432, 6432))));
    CopyAddresses addresses =
        addresses(
            with(
                new ComposePlan(
                    compose.file(),
                    List.of(),
                    compose.variableFiles().stream().findFirst(),
                    members,
                    compose.keyPrefix(),
                    compose.logins())),
            "{\"networks\":{\"default\":{\"ipv4_address\":\"172.28.0.3\"}}}",
            Map.of("default", "172.28.0.0/24"));
    assertThat(addresses.of(new NodeName("patroni2"), 5432))
        .isEqualTo(new Endpoint("172.28.0.3", 6432));
    assertThat(new CopyRules(addresses).redirects("patroni1"))
        .contains("ip daddr 172.28.0.3 tcp dport 6432 dnat to");
    assertThat(addresses.links()).doesNotContain(new Link("patroni1", "patroni2", 8008));
    assertThatThrownBy(() -> addresses.of(new NodeName("patroni2"), 8008))
        .hasMessage("patroni2 has no port for the service that normally uses port 8008");
    assertThat(
            plan.nodes().stream().map(addresses::of).distinct().count()
                + addresses.ofToxiproxy().size())
        .as("nobody has the address of another")
        .isEqualTo(4);
  }

  @Test
  void members_are_linked_only_where_they_share_a_network() {
    CopyAddresses addresses =
        addresses(
            plan,
            "{\"networks\":{\"replication\":null}}",
            Map.of("default", "198.18.64.0/22", "replication", "198.18.68.0/22"));
    assertThat(addresses.links())
        .contains(WRITES, new Link(Link.CLIENTS, "patroni2", 5432))
        .doesNotContain(REPLICATION);
  }

  /** The kernel chooses a connection's own address before the rules apply. */
  @Test
  void a_connection_stays_in_the_network_in_which_it_began() {
    String both = "{\"networks\":{\"default\":null,\"replication\":null}}";
    CopyAddresses addresses =
        addresses(
            plan,
            Map.of("patroni1", both, "patroni2", both),
            Map.of("default", "198.18.64.0/22", "replication", "198.18.68.0/22"));
    int port = addresses.listen(REPLICATION).port();
    String other = addresses.ofToxiproxy().get("replication");
    assertThat(new CopyRules(addresses).redirects("patroni1"))
        .contains(
            "ip daddr %s tcp dport 5432 dnat to %s:%d\n"
                .formatted(addresses.ofService("patroni2").get("replication"), other, port));
    assertThat(new CopyRules(addresses).linksInEveryNetwork())
        .contains(
            "ip daddr %s tcp dport %d dnat to %s\n"
                .formatted(other, port, addresses.listen(REPLICATION)));
  }

  @Test
  void a_connection_arrives_in_the_network_in_which_it_was_dialed() {
    CopyAddresses addresses = inTwoNetworks();
    Endpoint arrival = addresses.upstream(REPLICATION);
    String server = addresses.in("replication", "patroni2");

    assertThat(new CopyRules(addresses).linksInEveryNetwork())
        .contains("tcp dport @dialed2 ip dscp set 2\n");
    assertThat(new CopyRules(addresses).arrivals("patroni2"))
        .containsSubsequence(
            "ip dscp 2 ip daddr %s tcp dport %d dnat to %s:5432\n"
                .formatted(arrival.address(), arrival.port(), server),
            "tcp dport %d dnat to %s:5432\n".formatted(arrival.port(), arrival.address()),
            "ip daddr %s meta l4proto tcp ct original proto-dst %d snat to %s\n"
                .formatted(server, arrival.port(), addresses.in("replication", "patroni1")));
  }

  @Test
  void this_machine_is_led_to_the_address_at_which_a_server_listens() {
    CopyAddresses addresses = inTwoNetworks();
    String home = addresses.of(new NodeName("patroni2"));
    String other = addresses.in("replication", "patroni2");
    String sockets = "LISTEN 0 5 %s:5432 0.0.0.0:*\nLISTEN 0 5 [::]:8008 [::]:*\n";
    Map<String, String> loaded = new ConcurrentHashMap<>();

    new ListenerWatch(addresses, _ -> sockets.formatted(other), loaded::put).check();

    assertThat(home).as("in the proxy's network").isEqualTo(addresses.in("default", "patroni2"));
    assertThat(loaded).containsOnlyKeys("patroni2");
    assertThat(loaded.get("patroni2"))
        .contains(
            "ip saddr 198.18.64.1 ip daddr %s tcp dport 5432 dnat to %s:5432\n"
                .formatted(home, other),
            "tcp dport %d dnat to %s:5432\n"
                .formatted(
                    addresses.listen(new Link(Link.CLIENTS, "patroni2", 5432)).port(), other))
        .doesNotContain("8008");
  }

  private CopyAddresses inTwoNetworks() {
    String both = "{\"networks\":{\"default\":null,\"replication\":null}}";
    return addresses(
        plan,
        Map.of("patroni1", both, "patroni2", both),
        Map.of("default", "198.18.64.0/22", "replication", "198.18.68.0/22"));
  }

  private EnvironmentPlan with(ComposePlan compose) {
    return new EnvironmentPlan(
        plan.name(),
        plan.nodes(),
        plan.replication(),
        plan.store(),
        plan.route(),
        plan.agent(),
        plan.parameters(),
        plan.diskMegabytes(),
        false,
        compose,
        plan.images(),
        plan.security(),
        plan.pooler(),
        StoragePlan.USUAL,
        Optional.empty());
  }

  private static CopyAddresses addresses(
      EnvironmentPlan plan, String patroni2, Map<String, String> networks) {
    return addresses(plan, Map.of("patroni2", patroni2), networks);
  }

  /** All members are in the default network, but for those with a definition. */
  private static CopyAddresses addresses(
      EnvironmentPlan plan, Map<String, String> definitions, Map<String, String> networks) {
    TreeMap<String, Ipv4Range> ranges = new TreeMap<>();
    networks.forEach((name, cidr) -> ranges.put(name, Ipv4Range.parse(cidr)));
    var model = JsonMapper.shared().createObjectNode();
    var services = model.putObject("services");
    for (String member : ComposePlan.of(plan).members().keySet()) {
      services.putObject(member);
    }
    definitions.forEach(
        (service, definition) -> services.set(service, JsonMapper.shared().readTree(definition)));
    return new CopyAddresses(plan, model, ranges);
  }
}
