package dev.ordeal.live.discovery;

import static dev.ordeal.live.discovery.Forward.Selection.PRIMARY;
import static dev.ordeal.live.discovery.Forward.Selection.REPLICAS_OR_PRIMARY;
import static dev.ordeal.live.discovery.Project.names;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import dev.ordeal.environment.observed.ObservedProject;
import dev.ordeal.environment.observed.ObservedProject.Route;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The route of projects with PgBouncer or Pgpool-II. */
class PoolerRouteTest {
  private static final String[] NODES = {"east:5432", "west:5432"};
  private static final Sample REFUSED = Sample.failed(new Failure("no such user", true));
  private static final Sample CLOSED = Sample.failed(new Failure("connection closed", false));

  @Test
  void a_pooler_of_another_database_is_no_route() {
    ObservedProject result =
        Project.ofTwoNodes()
            .with(
                Service.primary("app").ofCluster("2"),
                new Service("pooler").pgbouncer("*", "app:5432"))
            .result();

    assertThat(result.route()).isEqualTo(Route.DIRECT);
    assertThat(result.elapsed().discovery()).isZero();
  }

  @Test
  void clients_enter_at_a_pooler_in_front_and_use_its_names_of_the_database() {
    ObservedProject result =
        Project.withHaproxy()
            .with(
                new Service("pooler")
                    .pgbouncer("*", "door:6001")
                    .pgbouncer("shop", "door:6001")
                    .pgbouncer("shop_ro", "door:6002"))
            .lands("pooler:6432", "east")
            .lands("pooler:6432:shop", "east")
            .lands("pooler:6432:shop_ro", "west")
            .result();

    Route route = result.route();
    assertThat(names(route.through())).containsExactly("door", "pooler");
    assertThat(route.writes())
        .isEqualTo(new ObservedProject.Entries(List.of("pooler"), Optional.empty()));
    assertThat(route.reads())
        .isEqualTo(new ObservedProject.Entries(List.of("pooler"), Optional.of("shop_ro")));
    assertThat(route.balance()).isEmpty();
    assertThat(route.through().getLast().description()).isEqualTo("PgBouncer to door");
    assertThat(result.clients().database()).isEqualTo("shop");
  }

  @Test
  void reads_enter_at_the_proxy_if_the_pooler_takes_only_writes() {
    Route route =
        Project.withHaproxy()
            .with(new Service("pooler").pgbouncer("shop", "door:6001"))
            .lands("pooler:6432:shop", "east")
            .result()
            .route();

    assertThat(route.writes().services()).containsExactly("pooler");
    assertThat(route.reads().services()).containsExactly("door");
    assertThat(route.through().getFirst().ports()).containsEntry(5000, 6001);
  }

  @Test
  void a_pooler_has_the_role_of_its_proxy_whatever_connection_it_reuses() {
    Project project =
        Project.withHaproxy()
            .with(new Service("pooler").pgbouncer("*", "door:6003"))
            .lands("door:6003", "east", "west")
            .lands("pooler:6432", "east");
    project.service("door").haproxy(6003, REPLICAS_OR_PRIMARY, NODES);

    Route route = project.result().route();

    assertThat(route.writes().services()).containsExactly("door");
    assertThat(route.reads().services()).containsExactly("pooler");
  }

  @Test
  void a_pooler_that_refuses_every_login_is_bypassed_with_a_note() {
    ObservedProject result =
        Project.withHaproxy()
            .with(new Service("pooler").pgbouncer("*", "door:6001"))
            .sample("pooler:6432", REFUSED)
            .result();

    assertThat(result.route().writes().services()).containsExactly("door");
    assertThat(result.notes())
        .containsExactly(
            "port 6432 of `pooler` accepts no session (no such user), so clients bypass it and"
                + " verdicts leave it out");
  }

  @Test
  void a_database_of_a_pooler_that_does_not_exist_is_not_awaited_for_long() {
    ObservedProject result =
        Project.withHaproxy()
            .with(new Service("pooler").pgbouncer("*", "door:6001").pgbouncer("gone", "door:6002"))
            .lands("pooler:6432", "east")
            .sample("pooler:6432:gone", CLOSED)
            .result();

    assertThat(result.route().writes().services()).containsExactly("pooler");
    assertThat(result.elapsed().discovery()).hasSeconds(2);
  }

  @Test
  void a_refused_login_is_awaited_while_a_script_may_create_the_user() {
    var job = new Service("job");
    job.initializing = true;
    Project project =
        Project.withHaproxy()
            .with(job, new Service("pooler").pgbouncer("*", "door:6001"))
            .sample("pooler:6432", REFUSED);

    assertThat(project.awaitedAfter(10))
        .containsExactly("port 6432 of `pooler` accepts no session");
  }

  @Test
  void the_only_proxy_refusing_every_login_is_refused() {
    Project project =
        Project.ofTwoNodes()
            .with(new Service("pool").listens(9999, "pgpool", Protocol.PROXY))
            .sample("pool:9999", REFUSED);

    assertThat(project.refusal()).endsWith("port 9999 of `pool` accepts no session (no such user)");
    assertThat(project.seconds).isLessThan(10);
  }

  @Test
  void poolers_behind_the_proxy_are_hops_but_no_entries() {
    Route route =
        Project.ofTwoNodes()
            .with(
                new Service("door").haproxy(6001, PRIMARY, "pool-e:6432", "pool-w:6432"),
                new Service("pool-e").pgbouncer("*", "east:5432"),
                new Service("pool-w").pgbouncer("*", "west:5432"))
            .lands("door:6001", "east")
            .lands("pool-e:6432", "east")
            .lands("pool-w:6432", "west")
            .result()
            .route();

    assertThat(names(route.through())).containsExactly("door", "pool-e", "pool-w");
    assertThat(route.writes().services()).containsExactly("door");
    assertThat(route.reads().services()).isEmpty();
  }

  private static Project withPoolerInEachNode() {
    Project project = Project.ofTwoNodes();
    for (String node : List.of("east", "west")) {
      project.service(node).pgbouncer("*", node + ":5432");
      project.lands(node + ":6432", node);
    }
    return project;
  }

  @Test
  void poolers_in_the_nodes_behind_a_proxy_are_other_ports() {
    ObservedProject result =
        withPoolerInEachNode()
            .with(new Service("door").haproxy(6001, PRIMARY, "east:6432", "west:6432"))
            .lands("door:6001", "east")
            .result();

    assertThat(names(result.route().through())).containsExactly("door");
    assertThat(result.nodes().getFirst().ports()).containsOnlyKeys(5432, 8008);
    assertThat(result.nodes().getFirst().other()).containsExactly(6432);
  }

  @Test
  void poolers_in_the_nodes_without_a_proxy_are_a_list_of_hosts() {
    ObservedProject result = withPoolerInEachNode().result();

    assertThat(result.route().isDirect()).isTrue();
    assertThat(result.nodes())
        .allSatisfy(node ->
            assertThat(node.ports())
                .containsOnly(entry(5432, 5432), entry(8008, 8008), entry(5000, 6432)));
  }

  @Test
  void a_separate_pooler_for_each_node_without_a_proxy_is_bypassed_with_a_note() {
    Project project = Project.ofTwoNodes();
    for (String node : List.of("east", "west")) {
      project
          .with(new Service(node + "-pool").pgbouncer("*", node + ":5432"))
          .lands(node + "-pool:6432", node);
    }

    ObservedProject result = project.result();

    assertThat(result.route()).isEqualTo(Route.DIRECT);
    assertThat(result.notes()).hasSize(2).allMatch(note -> note.contains("clients bypass it"));
    assertThat(result.untested()).hasSize(2);
  }

  @Test
  void a_pooler_that_shares_the_network_of_a_node_counts_as_part_of_it() {
    Project project = Project.ofTwoNodes();
    for (String node : List.of("east", "west")) {
      Service pooler = new Service(node + "-pool").pgbouncer("*", node + ":5432");
      pooler.networkOwner = Optional.of(node);
      project.with(pooler).lands(node + ":6432", node);
    }

    ObservedProject result = project.result();

    assertThat(result.nodes().getLast().ports()).containsEntry(5000, 6432);
    assertThat(result.others()).containsEntry("west-pool", "shares the network of west");
  }

  @Test
  void a_pooler_that_is_pinned_to_the_present_primary_is_no_route() {
    Service pooler = new Service("pooler").pgbouncer("*", "east:5432");

    assertThat(Project.ofTwoNodes().with(pooler).lands("pooler:6432", "east").refusal())
        .endsWith("port 6432 of `pooler` always leads to `east`");

    ObservedProject beside =
        Project.withHaproxy().with(pooler).lands("pooler:6432", "east").result();
    assertThat(names(beside.route().through())).containsExactly("door");
    assertThat(beside.notes()).singleElement().asString().contains("always leads to `east`");
  }

  @Test
  void a_pooler_whose_configuration_follows_the_leader_is_a_route() {
    Service pooler =
        new Service("pooler").pgbouncer("*", "east:5432").connects("watcher", "store:2379");

    assertThat(
            Project.ofTwoNodes()
                .with(pooler)
                .lands("pooler:6432", "east")
                .result()
                .route()
                .writes()
                .services())
        .containsExactly("pooler");
  }

  @Test
  void pgpool_takes_writes_and_reads_at_one_port_although_queries_reach_replicas() {
    Sample.Session onReplica = new Sample.Session("app", "shop", "shop", "start of west", true);
    ObservedProject result =
        Project.ofTwoNodes()
            .with(
                new Service("pool")
                    .listens(9999, "pgpool", Protocol.PROXY)
                    .listens(9898, "pgpool", Protocol.OTHER))
            .sample(
                "pool:9999",
                new Sample(List.of(onReplica), Optional.empty(), Service.targets(NODES)))
            .result();

    Route route = result.route();
    assertThat(route.through().getFirst().ports())
        .containsOnly(entry(5000, 9999), entry(5001, 9999));
    assertThat(route.readsIncludePrimary()).isTrue();
    assertThat(result.clients()).isEqualTo(new ObservedProject.Clients("app", "shop"));
  }
}
