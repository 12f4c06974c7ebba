package dev.ordeal.containers.compose;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.containers.addresses.Ipv4Range;
import dev.ordeal.environment.Link;
import dev.ordeal.environment.fault.Cut.Flow;
import dev.ordeal.environment.plan.Copies;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.names.NodeName;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** The rules that a copy on Consul needs for its gossip and for its HTTP API. */
class ConsulRulesTest {
  private static final Link GOSSIP = new Link("east", "kv2", 8301);

  private final CopyAddresses addresses;
  private final CopyRules rules;

  ConsulRulesTest(@TempDir Path folder) {
    EnvironmentPlan plan = Copies.onConsul(folder);
    var model = JsonMapper.shared().createObjectNode();
    var services = model.putObject("services");
    plan.members().forEach(member -> services.putObject(member.value()));
    services.putObject("monitor");
    addresses =
        new CopyAddresses(
            plan, model, new TreeMap<>(Map.of("default", Ipv4Range.parse("198.18.64.0/22"))));
    rules = new CopyRules(addresses);
  }

  private String address(String member) {
    return addresses.of(new NodeName(member));
  }

  @Test
  void a_cut_drops_the_datagrams_of_its_port_in_both_directions() {
    List<Flow> cut = List.of(new Flow(GOSSIP, true, true));

    assertThat(rules.datagramDrops("cut", "kv2", cut).orElseThrow())
        .contains("ip saddr { %s } udp dport 9301 drop".formatted(address("east")));
    assertThat(rules.datagramDrops("cut", "east", cut).orElseThrow())
        .contains("ip saddr { %s } udp sport 9301 drop".formatted(address("kv2")));
    assertThat(rules.datagramDrops("cut", "west", cut)).isEmpty();
  }

  @Test
  void a_cut_of_one_direction_or_of_another_service_leaves_the_rest() {
    List<Flow> cut =
        List.of(
            new Flow(GOSSIP, true, false), new Flow(new Link("west", "east", 5432), true, true));

    assertThat(rules.datagramDrops("cut", "kv2", cut)).isPresent();
    assertThat(rules.datagramDrops("cut", "east", cut)).isEmpty();
  }

  @Test
  void sensors_are_led_to_an_api_that_listens_only_on_the_loopback_interface() {
    Map<String, String> loaded = new ConcurrentHashMap<>();

    new ListenerWatch(
            addresses,
            member -> "LISTEN 0 5 %s:8500 *:*".formatted(member.equals("kv1") ? "127.0.0.1" : "*"),
            loaded::put)
        .check();

    assertThat(loaded).containsOnlyKeys("kv1");
    assertThat(loaded.get("kv1"))
        .contains(
            "ip saddr 198.18.64.1 ip daddr %s tcp dport 8500 dnat to 127.0.0.1:8500"
                .formatted(address("kv1")))
        .doesNotContain("snat");
  }

  @Test
  void only_a_member_that_is_cut_from_everything_else_loses_the_other_services() {
    String monitor = addresses.ofService("monitor").get("default");
    List<Flow> all =
        addresses.links().stream()
            .filter(link -> List.of(link.source(), link.destination()).contains("east"))
            .map(link -> new Flow(link, true, true))
            .toList();
    List<Flow> ofMembers =
        all.stream().filter(flow -> !flow.link().source().equals(Link.CLIENTS)).toList();

    assertThat(rules.datagramDrops("cut", "east", all).orElseThrow())
        .contains("ip saddr { " + monitor + " } drop", "ip daddr { " + monitor + " } drop");
    assertThat(rules.datagramDrops("cut", "west", all).orElse("")).doesNotContain(monitor + " ");
    assertThat(rules.datagramDrops("cut", "east", ofMembers).orElse(""))
        .doesNotContain(monitor + " ");
  }
}
