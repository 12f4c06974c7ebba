package dev.ordeal.containers.discovery;

import static dev.ordeal.containers.discovery.Forward.Selection.PRIMARY;
import static dev.ordeal.containers.discovery.Forward.Selection.REPLICAS;
import static dev.ordeal.containers.discovery.Forward.Selection.REPLICAS_OR_PRIMARY;
import static dev.ordeal.containers.discovery.Forward.Selection.UNKNOWN;
import static dev.ordeal.containers.discovery.Project.names;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import dev.ordeal.environment.observed.ObservedProject;
import dev.ordeal.environment.observed.ObservedProject.Route;
import dev.ordeal.environment.plan.ProxyPlan.Balance;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RouteChoiceTest {
  private static final String[] NODES = {"east:5432", "west:5432"};
  private static final Sample REFUSED = Sample.failed(new Failure("no such user", true));
  private static final Sample CLOSED = Sample.failed(new Failure("connection closed", false));

  @Test
  void one_haproxy_takes_writes_and_reads() {
    Route route = Project.withHaproxy().result().route();

    assertThat(route.writes().services()).containsExactly("door");
    assertThat(route.reads().services()).containsExactly("door");
    assertThat(route.readsIncludePrimary()).isFalse();
    assertThat(route.balance()).contains(Balance.LEAST_CONNECTIONS);
    assertThat(route.through().getFirst().description()).isEqualTo("HAProxy to east, west");
    assertThat(route.through().getFirst().ports())
        .containsOnly(entry(5000, 6001), entry(5001, 6002), entry(7000, 6090));
  }

  @Test
  void without_a_proxy_the_route_is_direct() {
    assertThat(Project.ofTwoNodes().result().route()).isEqualTo(Route.DIRECT);
  }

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
  void one_proxy_for_writes_and_one_for_reads() {
    Route route =
        Project.ofTwoNodes()
            .with(
                new Service("door-write").haproxy(6001, PRIMARY, NODES),
                new Service("door-read").haproxy(6002, REPLICAS, NODES))
            .lands("door-write:6001", "east")
            .lands("door-read:6002", "west")
            .result()
            .route();

    assertThat(route.writes().services()).containsExactly("door-write");
    assertThat(route.reads().services()).containsExactly("door-read");
    assertThat(route.through().getFirst().ports()).containsOnly(entry(5001, 6002));
    assertThat(route.through().getLast().ports()).containsOnly(entry(5000, 6001));
  }

  @Test
  void equal_proxies_are_all_entries_and_the_published_one_comes_first() {
    Project project = Project.withHaproxy().haproxy("spare");
    project.service("spare").published.add(6001);

    Route route = project.result().route();

    assertThat(route.writes().services()).containsExactly("spare", "door");
    assertThat(route.reads().services()).containsExactly("door", "spare");
  }

  @Test
  void a_proxy_that_has_just_started_is_given_time_to_settle() {
    Project project =
        Project.withHaproxy().lands("door:6001", "east", "west").lands("door:6002", "east", "west");
    assertThat(project.awaitedAfter(3)).hasSize(2);

    ObservedProject result = project.lands("door:6001", "east").lands("door:6002", "west").result();

    assertThat(result.route().readsIncludePrimary()).isFalse();
    assertThat(result.elapsed().discovery()).isEqualTo(Duration.ofSeconds(4));
  }

  @Test
  void a_port_whose_replica_is_still_down_is_awaited_but_not_for_ever() {
    Project project = Project.withHaproxy().sample("door:6002", CLOSED);
    assertThat(project.awaitedAfter(4)).containsExactly("port 6002 of `door` accepts no session");

    ObservedProject result = project.result();

    assertThat(result.route().reads().services()).isEmpty();
    assertThat(result.route().through().getFirst().other()).containsExactly(6002);
    assertThat(result.elapsed().discovery()).isEqualTo(Duration.ofSeconds(6));
  }

  @Test
  void a_port_for_reads_that_falls_back_on_the_primary_is_not_the_port_for_writes() {
    Route route =
        Project.ofTwoNodes()
            .with(
                new Service("door")
                    .haproxy(6001, REPLICAS_OR_PRIMARY, NODES)
                    .haproxy(6002, PRIMARY, NODES))
            .lands("door:6001", "east")
            .lands("door:6002", "east")
            .result()
            .route();

    assertThat(route.through().getFirst().ports())
        .containsOnly(entry(5000, 6002), entry(5001, 6001));
    assertThat(route.readsIncludePrimary()).isTrue();
  }

  @Test
  void reads_that_reach_the_primary_by_a_wrong_check_stay_misrouted() {
    ObservedProject result = Project.withHaproxy().lands("door:6002", "east", "west").result();

    assertThat(result.route().reads().services()).containsExactly("door");
    assertThat(result.route().readsIncludePrimary()).isFalse();
    assertThat(result.notes())
        .singleElement()
        .asString()
        .contains("`route.reads-include-primary: true`");
  }

  @Test
  void a_port_for_replicas_alone_is_preferred_to_one_for_all_nodes() {
    Project project = Project.withHaproxy().lands("door:6000", "east", "west");
    project.service("door").haproxy(6000, UNKNOWN, NODES);

    assertThat(project.result().route().through().getFirst().ports()).containsEntry(5001, 6002);
  }

  @Test
  void a_proxy_without_a_port_for_the_primary_is_refused_soon() {
    Project project =
        Project.ofTwoNodes()
            .with(new Service("door").haproxy(6002, REPLICAS_OR_PRIMARY, NODES))
            .lands("door:6002", "east", "west");

    assertThat(project.refusal())
        .isEqualTo(
            "no port of a proxy leads to the primary alone: port 6002 of `door` leads to any node");
    assertThat(project.seconds).isLessThan(15);
  }

  @Test
  void a_proxy_with_one_port_for_each_node_is_bypassed_with_a_note() {
    Service door =
        new Service("door").haproxy(5001, UNKNOWN, "east:5432").haproxy(5002, UNKNOWN, "west:5432");
    ObservedProject result =
        Project.ofTwoNodes()
            .with(door)
            .lands("door:5001", "east")
            .lands("door:5002", "west")
            .result();

    assertThat(result.route().through()).isEmpty();
    assertThat(result.notes()).singleElement().asString().contains("so clients bypass it");
  }

  @Test
  void a_primary_that_the_port_for_writes_omits_is_named_as_the_reason() {
    Project project =
        Project.withHaproxy()
            .with(Service.replica("east").patroni(), Service.primary("north").patroni())
            .sample("door:6001", CLOSED);

    assertThat(project.refusal())
        .isEqualTo(
            "port 6001 of `door` is for writes, but the primary `north` is not among its servers");
  }

  @Test
  void a_replica_that_the_port_for_writes_omits_gets_a_note() {
    assertThat(Project.withHaproxy().with(Service.replica("north").patroni()).result().notes())
        .containsExactly(
            "`north` is not among the servers of port 6001 of `door`, so writes fail there if it"
                + " is promoted");
  }

  @Test
  void checks_that_are_not_understood_are_judged_by_the_sessions_after_they_have_settled() {
    ObservedProject result =
        Project.ofTwoNodes()
            .with(new Service("door").haproxy(6001, UNKNOWN, NODES))
            .lands("door:6001", "east")
            .result();

    assertThat(result.route().writes().services()).containsExactly("door");
    assertThat(result.elapsed().discovery()).isEqualTo(Duration.ofSeconds(6));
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
  void a_proxy_in_each_node_makes_the_nodes_entries() {
    Project project = Project.ofTwoNodes();
    for (String node : List.of("east", "west")) {
      project.service(node).haproxy(5000, PRIMARY, NODES);
      project.lands(node + ":5000", "east");
    }

    Route route = project.result().route();

    assertThat(route.through()).isEmpty();
    assertThat(route.writes().services()).containsExactly("east", "west");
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

  @Test
  void an_unknown_proxy_is_placed_by_its_connections() {
    Service relay = new Service("relay").listens(7432, "envoy", Protocol.PROXY);

    Route inFront =
        Project.withHaproxy()
            .with(relay)
            .lands("relay:7432", "east")
            .through("relay:7432", "door:6001")
            .result()
            .route();
    Route beside =
        Project.withHaproxy()
            .with(relay)
            .lands("relay:7432", "east")
            .through("relay:7432", "east:5432")
            .result()
            .route();
    ObservedProject alone =
        Project.ofTwoNodes()
            .with(relay)
            .lands("relay:7432", "east")
            .through("relay:7432", "east:5432")
            .result();

    assertThat(inFront.writes().services()).containsExactly("relay");
    assertThat(beside.writes().services()).containsExactly("door");
    assertThat(alone.notes()).anyMatch(note -> note.contains("whether it follows a failover"));
  }

  @Test
  void a_proxy_that_has_no_port_yet_is_awaited() {
    var pool = new Service("pool");
    pool.scripted.add("pgpool");

    assertThat(Project.ofTwoNodes().with(pool).awaitedAfter(25))
        .containsExactly("the proxy in `pool` has no port for PostgreSQL yet");
  }
}
