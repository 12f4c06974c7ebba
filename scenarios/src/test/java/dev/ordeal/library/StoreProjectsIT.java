package dev.ordeal.library;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.cli.Called;
import dev.ordeal.cli.NeedsCompose;
import dev.ordeal.containers.StoreImages;
import dev.ordeal.environment.plan.Images;
import dev.ordeal.environment.plan.StoreKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Observes and judges copies of Compose projects whose Patroni uses ZooKeeper or Consul. */
@Tag("container")
@Tag("full")
@ExtendWith(NeedsCompose.class)
class StoreProjectsIT {
  private static final String ETCD = "etcd3:\n  hosts: dcs:2379";
  private static final String TOKEN = "test-token-of-patroni";

  /**
   * The leader keeps its key unless the cut reaches all of its traffic to the store. That includes
   * Consul's gossip with the replicas, through which it would refute the servers' suspicion.
   */
  private static final String SCENARIO =
      """
      scenario: the leader loses the store, and then the store loses a member
      environment: three-nodes
      workload: { writes: 20/s }
      steps:
        - cut: { between: leader, and: [every-dcs-member, every-replica], services: dcs, by: silence }
        - { expect: { leader: another-node }, within: %s }
        - heal: the-cut
        - { expect: { writes: flowing }, within: 20s }
        - { pause: dcs-leader, for: 1s }
      promises:
        leaders-at-once: { at-most: 1 }
        every-node-streams-again: { within: 60s }
      """;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path folder;

  @BeforeAll
  static void buildImages() {
    StoreImages.buildIfNeeded(StoreKind.ZOOKEEPER, Images.configured());
    StoreImages.buildIfNeeded(StoreKind.CONSUL, Images.configured());
  }

  private static ProjectVariant withStore(String section, String services) {
    return new ProjectVariant(section)
        .patroni(ETCD, section)
        .compose("  dcs:\n", services.indent(2) + "  dcs:\n    profiles: [unused]\n");
  }

  @Test
  void three_members_of_zookeeper_with_different_ports() throws IOException {
    String member =
        """
        zoo%1$d:
          image: ordeal/zookeeper:local
          environment:
            ZOO_MY_ID: %1$d
            ZOO_SERVERS: server.1=zoo1:2881:3881;2181 server.2=zoo2:2882:3882;2182 server.3=zoo3:2883:3883;2183
        """;
    ProjectVariant project =
        withStore(
            "zookeeper: { hosts: ['zoo1:2181', 'zoo2:2182'] }",
            member.formatted(1) + member.formatted(2) + member.formatted(3));

    assertThat(observedAndJudged(project, "40s"))
        .contains(
            "store: {kind: zookeeper, members: [zoo1, zoo2, zoo3]}",
            "zoo3: {zookeeper: 2183, zookeeper-peers: 2883, zookeeper-election: 3883}");
  }

  /**
   * The session ends with the node's health check, long before its ttl, but only if the cut drops
   * the gossip too. The HTTP API of the servers listens only on the loopback interface.
   */
  @Test
  void consul_with_a_client_agent_in_the_network_of_each_node() throws IOException {
    String join = "-retry-join=kv1, -retry-join=kv2, -retry-join=kv3, -retry-interval=1s";
    var services = new StringBuilder();
    for (String server : List.of("kv1", "kv2", "kv3")) {
      services.append(
          "%s: { image: ordeal/consul:local, command: [agent, -server, -bootstrap-expect=3, %s] }\n"
              .formatted(server, join));
    }
    for (String node : List.of("db1", "db2")) {
      services.append(
          "%1$s-agent: { image: ordeal/consul:local, network_mode: 'service:%1$s', command: [agent, %2$s] }\n"
              .formatted(node, join));
    }
    ProjectVariant project =
        withStore("consul: { checks: [serfHealth] }", services.toString())
            .patroni("ttl: 20", "ttl: 300");

    assertThat(observedAndJudged(project, "60s"))
        .contains("store: {kind: consul, members: [kv1, kv2, kv3]}")
        .doesNotContain("store-gateways");
  }

  @Test
  void one_consul_server_with_a_token_behind_a_client_agent_that_all_nodes_share()
      throws IOException {
    String services =
        """
        kv:
          image: ordeal/consul:local
          command: [agent, -server, -bootstrap, -client=0.0.0.0]
          environment: &acl
            CONSUL_LOCAL_CONFIG: >-
              {"primary_datacenter": "dc1", "acl": {"enabled": true, "default_policy": "deny",
              "tokens": {"master": "%1$s", "agent": "%1$s"}}}
        agent:
          image: ordeal/consul:local
          command: [agent, -client=0.0.0.0, -retry-join=kv, -retry-interval=1s]
          environment: *acl
        """
            .formatted(TOKEN);
    ProjectVariant project = withStore("consul: { host: agent, token: " + TOKEN + " }", services);

    assertThat(observedAndJudged(project, "40s"))
        .contains("store: {kind: consul, members: [kv]}", "store-gateways: [agent]");
  }

  /** Returns the environment file. */
  private String observedAndJudged(ProjectVariant variant, String failover) throws IOException {
    Path project = variant.writeInto(folder);
    Called adopted = Called.with("adopt", project.toString(), "--start");
    assertThat(adopted.exitCode()).as(adopted.error()).isZero();
    Path environment = project.resolve("environment.yaml");
    Path scenario = Files.writeString(folder.resolve("store.yaml"), SCENARIO.formatted(failover));
    Path runs = folder.resolve("runs");

    Called run =
        Called.with(
            "run",
            scenario.toString(),
            "--environment=" + environment,
            "--seed=1",
            "--runs=" + runs);

    assertThat(run.exitCode()).as(run.output() + run.error()).isZero();
    assertThat(run.output() + run.error()).doesNotContain("cannot be read", "cannot be probed");
    try (var files = Files.walk(runs)) {
      assertThat(files.filter(Files::isRegularFile))
          .allSatisfy(file -> assertThat(file).content(ISO_8859_1).doesNotContain(TOKEN));
    }
    return Files.readString(environment);
  }
}
