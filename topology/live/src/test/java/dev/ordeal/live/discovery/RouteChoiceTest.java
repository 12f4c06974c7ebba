package dev.ordeal.live.discovery;

import static dev.ordeal.live.discovery.Forward.Selection.PRIMARY;
import static dev.ordeal.live.discovery.Forward.Selection.REPLICAS;
import static dev.ordeal.live.discovery.Forward.Selection.REPLICAS_OR_PRIMARY;
import static dev.ordeal.live.discovery.Forward.Selection.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import dev.ordeal.environment.observed.ObservedProject;
import dev.ordeal.environment.observed.ObservedProject.Route;
import dev.ordeal.environment.plan.ProxyPlan.Balance;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The route of projects with balancers or without any proxy. */
class RouteChoiceTest {
  private static final String[] NODES = {"east:5432", "west:5432"};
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

  @Test
  void a_virtual_address_and_proxies_that_clients_bypass_are_not_tested() {
    assertThat(Project.withHaproxy().result().untested()).isEmpty();

    var omitted = new Service("extra");
    omitted.status = ServiceState.Status.CREATED;
    omitted.omission = Optional.of("its image is missing");
    omitted.command = "pgpool";
    Project project =
        Project.withHaproxy()
            .with(omitted, new Service("pooler").pgbouncer("postgres", "door:6001"))
            .sample("pooler:6432:postgres", Sample.failed(new Failure("no such user", true)));
    project.service("door").programs.add("keepalived");

    assertThat(project.result().untested())
        .containsExactly(
            "client connections to the virtual address",
            "the proxy or pooler in `extra`",
            "the proxy or pooler in `pooler`");
  }
}
