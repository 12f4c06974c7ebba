package dev.ordeal.containers.discovery;

import static dev.ordeal.containers.discovery.Project.names;
import static dev.ordeal.containers.discovery.Service.store;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import dev.ordeal.containers.discovery.Forward.Selection;
import dev.ordeal.environment.observed.ObservedProject;
import java.util.List;
import org.junit.jupiter.api.Test;

class StoreChoiceTest {
  private static Project using(String section, String... hosts) {
    Project project = Project.ofTwoNodes();
    for (String node : List.of("east", "west")) {
      project.service(node).store =
          new SeenPatroni.Store(section, List.of(hosts), Service.targets(hosts));
    }
    return project;
  }

  @Test
  void the_peers_of_the_configured_member_belong_to_the_store_and_another_store_does_not() {
    ObservedProject result =
        using("etcd3", "kv1:2379")
            .with(
                store("kv1", "kv2:2380", "kv3:2380"),
                store("kv2", "kv1:2380"),
                store("kv3", "kv1:2380"))
            .result();

    assertThat(names(result.store())).containsExactly("kv1", "kv2", "kv3");
    assertThat(result.store().getLast().ports()).containsOnly(entry(2379, 2379), entry(2380, 2380));
    assertThat(result.others()).containsOnlyKeys("store");
  }

  @Test
  void a_store_behind_a_proxy_has_no_members_because_cuts_would_be_bypassed() {
    ObservedProject result =
        using("etcd3", "balancer:2379")
            .with(new Service("balancer").haproxy(2379, Selection.UNKNOWN, "store:2379"))
            .result();

    assertThat(result.store()).isEmpty();
    assertThat(result.notes()).singleElement().asString().endsWith("reach it through balancer");
    assertThat(result.route().isDirect()).isTrue();
  }

  @Test
  void a_single_member_needs_no_port_for_peers_and_connects_to_itself() {
    Service alone =
        new Service("store")
            .listens(2379, "etcd", Protocol.STORE_CLIENTS)
            .connects("etcd", "store:2379");

    assertThat(Project.ofTwoNodes().with(alone).result().store().getFirst().ports())
        .containsOnlyKeys(2379);
  }

  @Test
  void neither_has_one_behind_its_own_gateway() {
    Service gateway =
        new Service("gateway")
            .listens(23790, "etcd", Protocol.STORE_CLIENTS)
            .connects("etcd", "store:2379");

    assertThat(using("etcd3", "gateway:23790").with(gateway).result().notes())
        .containsExactly(
            "faults cannot target the store, because the agents reach it through gateway");
  }

  @Test
  void ports_that_require_certificates_are_told_apart_by_who_connects() {
    Project project = using("etcd3", "kv1:4001", "kv2:4001");
    for (List<String> pair : List.of(List.of("kv1", "kv2"), List.of("kv2", "kv1"))) {
      project.with(
          new Service(pair.getFirst())
              .listens(4000, "etcd", Protocol.OTHER)
              .listens(4001, "etcd", Protocol.OTHER)
              .listens(4002, "etcd", Protocol.OTHER)
              .connects("etcd", pair.getLast() + ":4000"));
    }

    ObservedProject.Member member = project.result().store().getFirst();

    assertThat(member.ports()).containsOnly(entry(2379, 4001), entry(2380, 4000));
    assertThat(member.other()).containsExactly(4002);
  }

  @Test
  void a_store_with_the_v2_api_can_be_faulted() {
    ObservedProject result = using("etcd", "store:2379").result();

    assertThat(names(result.store())).containsExactly("store");
    assertThat(result.notes()).singleElement().asString().contains("v2 API");
  }

  @Test
  void another_kind_of_store_has_no_members() {
    ObservedProject result =
        using("consul", "store:8500")
            .with(new Service("store").listens(8500, "consul", Protocol.OTHER))
            .result();

    assertThat(result.store()).isEmpty();
    assertThat(result.notes()).containsExactly("faults cannot target the store (consul)");
  }

  @Test
  void a_monitor_that_cuts_do_not_affect_gets_a_note() {
    ObservedProject result =
        new Project()
            .with(
                Service.primary("monitor").ofCluster("1"),
                Service.primary("east").runs("pg_autoctl").connects("pg_autoctl", "monitor:5432"),
                Service.replica("west").runs("pg_autoctl").connects("pg_autoctl", "east:5432"))
            .result();

    assertThat(result.notes())
        .containsExactly(
            "the agents connect to `monitor`, which stays reachable when a node is cut off");
  }

  @Test
  void a_gateway_in_each_node_passes_the_links() {
    Project project = using("etcd3", "east:2379");
    project.service("east").haproxy(2379, Selection.UNKNOWN, "store:2379");
    project.service("west").connects("patroni", "east:8008", "store:2379");

    assertThat(names(project.result().store())).containsExactly("store");
  }

  @Test
  void a_store_inside_the_nodes_has_no_members_but_its_ports_get_links() {
    Project project = using("etcd3", "east:2379", "west:2379");
    for (String node : List.of("east", "west")) {
      project
          .service(node)
          .listens(2379, "etcd", Protocol.STORE_CLIENTS)
          .listens(2380, "etcd", Protocol.STORE_PEERS);
    }

    ObservedProject result = project.result();

    assertThat(result.store()).isEmpty();
    assertThat(result.nodes().getFirst().other()).containsExactly(2379, 2380);
    assertThat(result.notes()).singleElement().asString().endsWith("because it runs in east, west");
  }
}
