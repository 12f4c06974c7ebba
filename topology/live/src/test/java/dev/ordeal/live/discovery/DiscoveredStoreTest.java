package dev.ordeal.live.discovery;

import static dev.ordeal.live.discovery.Project.names;
import static dev.ordeal.live.discovery.Service.store;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import dev.ordeal.environment.observed.ObservedProject;
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.live.discovery.Forward.Selection;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DiscoveredStoreTest {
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

    assertThat(names(result.store().members())).containsExactly("kv1", "kv2", "kv3");
    assertThat(result.store().members().getLast().ports())
        .containsOnly(entry(2379, 2379), entry(2380, 2380));
    assertThat(result.others()).containsOnlyKeys("store");
  }

  @Test
  void a_proxy_in_front_of_the_store_is_its_gateway() {
    ObservedProject result =
        using("etcd3", "balancer:2379")
            .with(new Service("balancer").haproxy(2379, Selection.UNKNOWN, "store:2379"))
            .result();

    assertThat(names(result.store().members())).containsExactly("store");
    assertThat(names(result.store().gateways())).containsExactly("balancer");
    assertThat(result.notes()).singleElement().asString().contains("store through balancer");
    assertThat(result.route().isDirect()).isTrue();
  }

  @Test
  void a_store_behind_the_proxy_of_the_clients_has_no_members_because_cuts_would_be_bypassed() {
    Project project = using("etcd3", "door:2379").haproxy("door");
    project.service("door").haproxy(2379, Selection.UNKNOWN, "store:2379");

    ObservedProject result = project.result();

    assertThat(result.store().members()).isEmpty();
    assertThat(result.store().gateways()).isEmpty();
    assertThat(result.notes()).singleElement().asString().endsWith("reach it through door");
  }

  @Test
  void a_single_member_needs_no_port_for_peers_and_connects_to_itself() {
    Service alone =
        new Service("store")
            .listens(2379, "etcd", Protocol.STORE_CLIENTS)
            .connects("etcd", "store:2379");

    assertThat(Project.ofTwoNodes().with(alone).result().store().members().getFirst().ports())
        .containsOnlyKeys(2379);
  }

  @Test
  void the_gateway_of_etcd_is_no_member() {
    Service gateway =
        new Service("gateway")
            .listens(23790, "etcd", Protocol.STORE_CLIENTS)
            .connects("etcd", "store:2379");

    ObservedProject.Store store = using("etcd3", "gateway:23790").with(gateway).result().store();

    assertThat(names(store.members())).containsExactly("store");
    assertThat(store.gateways().getFirst().ports()).containsOnly(entry(2379, 23790));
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

    ObservedProject.Member member = project.result().store().members().getFirst();

    assertThat(member.ports()).containsOnly(entry(2379, 4001), entry(2380, 4000));
    assertThat(member.other()).containsExactly(4002);
  }

  @Test
  void a_store_with_the_v2_api_can_be_faulted() {
    ObservedProject result = using("etcd", "store:2379").result();

    assertThat(names(result.store().members())).containsExactly("store");
    assertThat(result.notes()).singleElement().asString().contains("v2 API");
  }

  @Test
  void a_store_whose_server_is_not_recognized_has_no_members() {
    ObservedProject result =
        using("consul", "store:8500")
            .with(new Service("store").listens(8500, "consul", Protocol.OTHER))
            .result();

    assertThat(result.store().members()).isEmpty();
    assertThat(result.notes()).containsExactly("faults cannot target the store (consul)");
  }

  @Test
  void a_monitor_that_faults_cannot_name_gets_a_note() {
    ObservedProject result =
        new Project()
            .with(
                Service.primary("monitor").ofCluster("1"),
                Service.primary("east").runs("pg_autoctl").connects("pg_autoctl", "monitor:5432"),
                Service.replica("west").runs("pg_autoctl").connects("pg_autoctl", "east:5432"))
            .result();

    assertThat(result.notes())
        .containsExactly(
            "the agents connect to `monitor`, which only a cut from `everything-else` affects");
  }

  @Test
  void a_gateway_in_each_node_passes_the_links() {
    Project project = using("etcd3", "east:2379");
    project.service("east").haproxy(2379, Selection.UNKNOWN, "store:2379");
    project.service("west").connects("patroni", "east:8008", "store:2379");

    assertThat(names(project.result().store().members())).containsExactly("store");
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

    assertThat(result.store().members()).isEmpty();
    assertThat(result.nodes().getFirst().other()).containsExactly(2379, 2380);
    assertThat(result.notes()).singleElement().asString().endsWith("because it runs in east, west");
  }

  private static Service consulServer(String name, String... servers) {
    return new Service(name)
        .runs(StoreKind.CONSUL, true, Map.of(8500, 8500, 8300, 8300, 8301, 8301), servers);
  }

  private static Service withConsulClient(Service service, String... servers) {
    return service.runs(StoreKind.CONSUL, false, Map.of(8500, 8500, 8301, 8301), servers);
  }

  @Test
  void a_single_consul_server_is_the_store() {
    ObservedProject result =
        using("consul", "kv:8500").with(consulServer("kv", "kv:8300")).result();

    assertThat(result.store().kind()).isEqualTo(StoreKind.CONSUL);
    assertThat(names(result.store().members())).containsExactly("kv");
    assertThat(result.others()).containsOnlyKeys("store");
    assertThat(result.notes()).isEmpty();
  }

  @Test
  void client_agents_in_the_nodes_lead_to_the_servers() {
    Project project = using("consul", "east:8500");
    withConsulClient(project.service("east")).connects("consul", "kv1:8300");
    withConsulClient(project.service("west"));
    project.with(consulServer("kv1").connects("consul", "kv2:8300"), consulServer("kv2"));

    ObservedProject result = project.result();

    assertThat(names(result.store().members())).containsExactly("kv1", "kv2");
    assertThat(result.store().gateways()).isEmpty();
    assertThat(result.nodes().getFirst().ports()).containsEntry(8301, 8301);
    assertThat(result.notes()).singleElement().asString().contains("gossip over UDP");
  }

  @Test
  void client_agents_in_services_of_their_own_are_gateways_whoever_uses_them() {
    ObservedProject result =
        using("consul", "agent:8500")
            .with(
                consulServer("kv", "kv:8300"),
                withConsulClient(new Service("agent"), "kv:8300"),
                withConsulClient(new Service("dns"), "kv:8300"))
            .result();

    assertThat(names(result.store().members())).containsExactly("kv");
    assertThat(names(result.store().gateways())).containsExactly("agent", "dns");
    assertThat(result.store().gateways().getFirst().ports()).containsOnlyKeys(8500, 8301);
  }

  @Test
  void a_consul_for_service_discovery_is_not_the_store_of_a_patroni_on_etcd() {
    Project project = Project.ofTwoNodes().with(consulServer("catalog"));
    withConsulClient(project.service("east"), "catalog:8300").connects("patroni", "east:8500");

    assertThat(project.result().store().kind()).isEqualTo(StoreKind.ETCD);
    assertThat(names(project.result().store().members())).containsExactly("store");
  }

  @Test
  void zookeeper_has_its_configured_ports_and_not_the_random_one_of_jmx() {
    Project project = using("zookeeper", "zoo1:2181");
    for (String name : List.of("zoo1", "zoo2")) {
      Map<Integer, Integer> ports = Map.of(2181, 2181, 2888, 2889, 3888, 3889);
      project.with(
          new Service(name)
              .runs(StoreKind.ZOOKEEPER, true, ports, "zoo1:3889", "zoo2:3889")
              .listens(8080, "zookeeper", Protocol.OTHER)
              .listens(41_234, "zookeeper", Protocol.OTHER));
    }

    ObservedProject.Store store = project.result().store();

    assertThat(store.kind()).isEqualTo(StoreKind.ZOOKEEPER);
    assertThat(names(store.members())).containsExactly("zoo1", "zoo2");
    assertThat(store.members().getLast().ports())
        .containsOnly(entry(2181, 2181), entry(2888, 2889), entry(3888, 3889));
    assertThat(store.members().getLast().other()).containsExactly(8080);
  }
}
