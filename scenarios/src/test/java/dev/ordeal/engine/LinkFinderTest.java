package dev.ordeal.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.Link;
import dev.ordeal.environment.fault.Cut.Flow;
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.language.StepAction.Links;
import dev.ordeal.language.StepAction.Service;
import dev.ordeal.language.Target;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LinkFinderTest {
  private static final Link OPENED_BY_1 = new Link("node1", "node2", 5432);
  private static final Link OPENED_BY_2 = new Link("node2", "node1", 5432);
  private static final Link REST = new Link("node2", "node1", 8008);
  private static final Link TO_NODE3 = new Link("node2", "node3", 5432);
  private final LinkFinder finder =
      new LinkFinder(List.of(OPENED_BY_1, OPENED_BY_2, REST, TO_NODE3), List.of());

  private static Links links(boolean oneWay, Service... services) {
    return new Links(
        new Target.Named("node1"), new Target.Named("node2"), oneWay, Set.of(services));
  }

  private List<Flow> flows(Links links) {
    return finder.flows(links, List.of("node1"), List.of("node2"));
  }

  @Test
  void both_ways_means_every_byte_of_every_connection_between_the_ends() {
    assertThat(flows(links(false)))
        .containsExactly(
            new Flow(OPENED_BY_1, true, true),
            new Flow(OPENED_BY_2, true, true),
            new Flow(REST, true, true));
  }

  @Test
  void one_way_means_bytes_in_that_direction_whichever_side_connected() {
    assertThat(flows(links(true)))
        .containsExactly(
            new Flow(OPENED_BY_1, true, false),
            new Flow(OPENED_BY_2, false, true),
            new Flow(REST, false, true));
  }

  @Test
  void a_service_selects_its_port() {
    assertThat(flows(links(false, Service.REST))).containsExactly(new Flow(REST, true, true));
  }

  @Test
  void one_way_links_are_those_that_the_first_end_opens() {
    assertThat(finder.links(links(true), List.of("node1"), List.of("node2")))
        .containsExactly(OPENED_BY_1);
  }

  @Test
  void the_ports_of_the_peers_are_the_service_dcs_where_a_node_is_at_one_end() {
    var ofClientAgent = new Link("node1", "consul1", 8300);
    var toClientAgent = new Link("consul1", "node1", 8301);
    var ofPeer = new Link("consul2", "consul1", 8300);
    var consul =
        new LinkFinder(List.of(ofClientAgent, toClientAgent, ofPeer), StoreKind.CONSUL.members(2));
    List<String> server = List.of("consul1");
    List<String> others = List.of("node1", "consul2");
    assertThat(consul.links(links(false, Service.DCS), server, others))
        .containsExactly(ofClientAgent, toClientAgent);
    assertThat(consul.links(links(false, Service.DCS_PEERS), server, others))
        .containsExactly(ofPeer);
  }
}
