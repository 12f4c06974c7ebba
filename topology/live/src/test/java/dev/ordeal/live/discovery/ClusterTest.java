package dev.ordeal.live.discovery;

import static dev.ordeal.live.discovery.Project.names;
import static dev.ordeal.live.discovery.Service.primary;
import static dev.ordeal.live.discovery.Service.replica;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import dev.ordeal.environment.observed.ObservedProject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Which services are nodes, and when their cluster is healthy. */
class ClusterTest {
  private static final String STANDBY = "{\"standby_cluster\": {\"host\": \"east\"}}";

  @Test
  void a_healthy_project_is_described_after_one_look() {
    ObservedProject result = Project.withHaproxy().result();

    assertThat(names(result.nodes())).containsExactly("east", "west");
    assertThat(result.nodes().getFirst().description()).isEqualTo("primary, PostgreSQL 17.6");
    assertThat(names(result.store().members())).containsExactly("store");
    assertThat(result.others()).isEmpty();
    assertThat(result.notes()).isEmpty();
    assertThat(result.elapsed().discovery()).isZero();
  }

  @Test
  void each_node_has_its_own_ports_and_tags() {
    Service west = replica("west").server(5434).patroni(8100).listens(2222, "sshd", Protocol.OTHER);
    west.tags.put("nofailover", "true");

    ObservedProject.Member node = Project.ofTwoNodes().with(west).result().nodes().getLast();

    assertThat(node.ports()).containsOnly(entry(5432, 5434), entry(8008, 8100));
    assertThat(node.other()).containsExactly(2222);
    assertThat(node.description()).isEqualTo("replica, PostgreSQL 17.6, nofailover: true");
  }

  @Test
  void servers_with_other_identifiers_are_bystanders() {
    ObservedProject result =
        Project.ofTwoNodes()
            .with(
                primary("patroni-monitor").ofCluster("1").runs("pg_autoctl"),
                primary("app-1").ofCluster("2"),
                replica("app-2").ofCluster("2"),
                new Service("alarms").listens(9090, "prometheus", Protocol.OTHER))
            .result();

    assertThat(names(result.nodes())).containsExactly("east", "west");
    assertThat(result.others())
        .containsEntry("app-2", "PostgreSQL server outside the cluster")
        .containsEntry("alarms", "prometheus")
        .hasSize(4);
  }

  @Test
  void a_bystander_that_refuses_every_login_does_not_matter() {
    Service audit = primary("audit").ofCluster("2");
    audit.failure = Optional.of(new Failure("password authentication failed", true));

    assertThat(Project.ofTwoNodes().with(audit).result().others()).containsOnlyKeys("audit");
  }

  @Test
  void a_replica_without_an_agent_is_a_node_without_a_rest_api() {
    ObservedProject result = Project.ofTwoNodes().with(replica("reports")).result();

    assertThat(names(result.nodes())).containsExactly("east", "reports", "west");
    assertThat(result.nodes().get(1).ports()).containsOnlyKeys(5432);
    assertThat(result.notes())
        .containsExactly("no agent runs in reports, unlike in the other nodes");
  }

  @Test
  void two_clusters_with_agents_are_refused() {
    Project project =
        Project.ofTwoNodes()
            .with(
                primary("work-1").patroni().ofCluster("2"),
                replica("work-2").patroni().ofCluster("2"));

    assertThat(project.refusal()).contains("2 clusters (east, west; work-1, work-2)");
    assertThat(project.seconds).isOne();
  }

  @Test
  void a_standby_cluster_is_a_bystander_of_its_source() {
    Project project =
        Project.ofTwoNodes().with(replica("far-1").patroni(), replica("far-2").patroni());
    List.of("far-1", "far-2").forEach(name -> project.service(name).dynamic = STANDBY);

    ObservedProject result = project.result();

    assertThat(names(result.nodes())).containsExactly("east", "west");
    assertThat(result.others()).containsEntry("far-1", "PostgreSQL server of a standby cluster");
  }

  @Test
  void a_standby_cluster_of_a_plain_server_is_refused() {
    Project project = Project.ofTwoNodes().with(primary("east"), replica("north").patroni());
    List.of("north", "west").forEach(name -> project.service(name).dynamic = STANDBY);

    assertThat(project.refusal()).contains("north, west form a standby cluster");
  }

  @Test
  void a_single_server_is_refused_within_seconds() {
    Project project = new Project().with(Service.store("store"), primary("east").patroni());

    assertThat(project.refusal()).isEqualTo("only `east` runs a PostgreSQL server");
    assertThat(project.seconds).isLessThan(15);
  }

  @Test
  void logical_replication_is_no_cluster() {
    Project project = new Project().with(primary("east"), primary("west").ofCluster("2"));

    assertThat(project.refusal()).contains("east, west have different system identifiers");
  }

  @Test
  void a_refused_login_ends_the_survey_with_the_servers_message() {
    Project project = Project.ofTwoNodes();
    project.service("east").failure =
        Optional.of(new Failure("password authentication failed", true));

    assertThat(project.refusal())
        .isEqualTo("`east` refuses every login that was found (password authentication failed)");
    assertThat(project.seconds).isLessThan(15);
  }

  @Test
  void a_replica_is_awaited_until_it_streams() {
    Project project = Project.ofTwoNodes();
    project.service("west").streaming = false;
    assertThat(project.awaitedAfter(19)).containsExactly("replica `west` is not streaming");

    project.service("west").streaming = true;

    assertThat(project.result().elapsed().untilHealthy()).isEqualTo(Duration.ofSeconds(20));
  }

  @Test
  void a_replica_that_never_streams_is_refused_unless_its_tag_says_so() {
    Project project = Project.ofTwoNodes();
    project.service("west").streaming = false;
    assertThat(project.refusal()).isEqualTo("replica `west` is not streaming");

    project.service("west").tags.put("nostream", "true");

    assertThat(project.result().nodes()).hasSize(2);
  }

  @Test
  void two_primaries_are_not_healthy() {
    assertThat(Project.ofTwoNodes().with(primary("west").patroni()).refusal())
        .isEqualTo("east, west are all primaries");
  }

  @Test
  void a_member_that_only_patroni_knows_is_awaited() {
    Project project = Project.ofTwoNodes();
    project.service("east").members = List.of("east", "north", "west");

    assertThat(project.awaitedAfter(60))
        .containsExactly("Patroni's member `north` runs no server of the cluster");
  }

  @Test
  void a_rest_api_that_only_the_node_itself_reaches_gets_a_note() {
    ObservedProject result = Project.ofTwoNodes().with(replica("west").waitingPatroni()).result();

    assertThat(result.nodes().getLast().ports()).containsOnlyKeys(5432);
    assertThat(result.notes()).singleElement().asString().startsWith("the REST API of `west`");
  }

  @Test
  void servers_in_one_network_namespace_are_refused() {
    Project project = Project.ofTwoNodes().with(replica("west").server(5433).patroni(8009));
    project.service("west").networkOwner = Optional.of("east");

    assertThat(project.refusal()).contains("`west` shares its address with that of `east`");
  }
}
