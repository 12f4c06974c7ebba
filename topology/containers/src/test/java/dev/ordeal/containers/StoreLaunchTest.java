package dev.ordeal.containers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.containers.engine.MemberContainerPlan;
import dev.ordeal.containers.store.DerivedImage;
import dev.ordeal.containers.store.StoreLaunch;
import dev.ordeal.environment.plan.Images;
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.environment.plan.StorePlan;
import dev.ordeal.environment.plan.StoreTimers;
import dev.ordeal.environment.plan.Versions;
import dev.ordeal.names.NodeName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class StoreLaunchTest {
  private static final Images IMAGES = new Images(new TreeMap<>(), Versions.USUAL);
  private static final List<NodeName> NODES = List.of(new NodeName("node1"));

  private static StoreLaunch launch(StoreKind kind, Images images) {
    var store = new StorePlan(kind.members(3), StoreTimers.ofProduct(kind));
    return StoreLaunches.of(store, NODES, images, Optional.empty());
  }

  private static MemberContainerPlan bare(String name) {
    return MemberContainerPlan.bare(new NodeName(name), "image", "198.18.0.20", Map.of());
  }

  private static JsonNode configuration(MemberContainerPlan plan) {
    return JsonMapper.shared().readTree(plan.files().values().iterator().next().text());
  }

  @Test
  void etcd_is_started_with_the_urls_of_all_members() {
    assertThat(launch(StoreKind.ETCD, IMAGES).member(bare("etcd2")).command())
        .contains(
            "--listen-client-urls=http://0.0.0.0:2379",
            "--advertise-client-urls=http://etcd2:2379",
            "--listen-peer-urls=http://0.0.0.0:2380",
            "--initial-advertise-peer-urls=http://etcd2:2380",
            "--initial-cluster=etcd1=http://etcd1:2380,etcd2=http://etcd2:2380,etcd3=http://etcd3:2380");
  }

  @Test
  void zookeeper_is_started_with_its_number_its_peers_and_its_timers() {
    StoreLaunch launch = launch(StoreKind.ZOOKEEPER, IMAGES);
    assertThat(launch.member(bare("zookeeper2")).environment())
        .containsEntry("ZOO_MY_ID", "2")
        .containsEntry("ZOO_TICK_TIME", "2000")
        .containsEntry("ZOO_CFG_EXTRA", "minSessionTimeout=4000 maxSessionTimeout=40000")
        .extractingByKey("ZOO_SERVERS")
        .asString()
        .startsWith("server.1=zookeeper1:2888:3888;2181 server.2=");
    assertThat(launch.node(bare("node1"))).isEqualTo(bare("node1"));
  }

  @Test
  void a_consul_server_knows_its_peers_only_by_the_addresses_of_the_relay() {
    MemberContainerPlan server = launch(StoreKind.CONSUL, IMAGES).member(bare("consul2"));
    JsonNode configuration = configuration(server);
    assertThat(configuration.path("bind_addr").asString()).isEqualTo("127.0.1.2");
    assertThat(configuration.path("retry_join"))
        .extracting(JsonNode::asString)
        .containsExactly("127.0.1.1", "127.0.1.3");
    assertThat(configuration.path("session_ttl_min").asString()).isEqualTo("10000ms");
    assertThat(server.environment())
        .containsEntry("ORDEAL_CONSUL_AGENTS", "consul1 consul2 consul3 node1")
        .containsEntry("ORDEAL_CONSUL_NUMBER", "2");
  }

  @Test
  void a_node_runs_a_client_agent_from_the_image_of_the_servers() {
    StoreLaunch launch = launch(StoreKind.CONSUL, IMAGES.with("consul", "own"));
    MemberContainerPlan node = launch.node(bare("node1"));
    assertThat(configuration(node).has("server")).isFalse();
    assertThat(configuration(node).path("bind_addr").asString()).isEqualTo("127.0.1.4");
    DerivedImage image = launch.derivedImages(List.of("image")).getLast();
    assertThat(image.parents()).containsExactly("own", "image");
    assertThat(node.image())
        .isEqualTo(image.name())
        .isNotEqualTo(launch(StoreKind.CONSUL, IMAGES).node(bare("node1")).image());
  }
}
