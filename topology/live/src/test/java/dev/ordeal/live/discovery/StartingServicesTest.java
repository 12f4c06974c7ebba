package dev.ordeal.live.discovery;

import static dev.ordeal.live.discovery.Project.names;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.observed.ObservedProject;
import dev.ordeal.live.discovery.Forward.Selection;
import dev.ordeal.live.discovery.ServiceState.Status;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A part of a project is never taken for the whole, and what cannot start is named. */
class StartingServicesTest {
  private static final String PATRONI = "tini -- patroni /conf/patroni.yml";

  @Test
  void a_patroni_without_a_server_is_awaited() {
    Project project = Project.ofTwoNodes().with(new Service("north").patroni());
    assertThat(project.awaitedAfter(60))
        .containsExactly("`north` has not joined the running primary");

    project.service("north").programs.add("pg_basebackup");
    assertThat(project.awaitedAfter(200)).containsExactly("`north` is copying the primary");

    project.with(Service.replica("north").patroni());
    assertThat(names(project.result().nodes())).containsExactly("east", "north", "west");
  }

  @Test
  void a_node_that_never_joins_is_refused() {
    assertThat(Project.ofTwoNodes().with(new Service("north").patroni()).refusal())
        .isEqualTo("`north` has not joined the running primary");
  }

  @Test
  void a_service_that_waits_for_its_dependencies_is_awaited() {
    Project project = Project.ofTwoNodes().with(new Service("north"));
    project.service("north").status = Status.CREATED;
    project.allStarted = false;

    assertThat(project.awaitedAfter(200)).containsExactly("not started yet: north");
  }

  @Test
  void a_service_that_the_proxy_lists_with_the_nodes_is_awaited() {
    Project project =
        Project.ofTwoNodes()
            .with(
                new Service("north"),
                new Service("door")
                    .haproxy(6001, Selection.PRIMARY, "east:5432", "west:5432", "north:5432"));

    assertThat(project.awaitedAfter(60))
        .containsExactly("`north` has not joined the running primary");
  }

  @Test
  void a_service_that_is_configured_like_a_node_is_awaited() {
    var north = new Service("north");
    north.command = "sh -c sleep 90; exec patroni /conf/patroni.yml";
    north.variables.add("PATRONI_NAME");

    assertThat(Project.ofTwoNodes().with(north).awaitedAfter(100)).hasSize(1);
  }

  @Test
  void a_script_that_may_start_a_server_is_awaited_for_ten_seconds_and_then_noted() {
    var backups = new Service("backups");
    backups.scripted.add("pg_basebackup");
    Project project = Project.ofTwoNodes().with(backups);

    assertThat(project.awaitedAfter(9)).containsExactly("`backups` may still start a server");
    ObservedProject result = project.result();
    assertThat(result.elapsed().discovery()).hasSeconds(10);
    assertThat(result.notes()).singleElement().asString().contains("`backups` seemed to prepare");
  }

  @Test
  void a_script_that_waits_for_a_slow_cluster_is_awaited_after_that() {
    var reports = new Service("reports");
    reports.scripted.add("pg_basebackup");
    Project project = Project.ofTwoNodes().with(reports);
    project.allStarted = false;
    project.awaitedAfter(100);

    project.allStarted = true;
    assertThat(project.awaitedAfter(5)).containsExactly("`reports` may still start a server");

    reports.programs.add("pg_basebackup");
    assertThat(project.awaitedAfter(100)).containsExactly("`reports` is copying the primary");
  }

  @Test
  void an_idle_client_is_awaited_only_for_its_first_seconds() {
    ObservedProject result = Project.ofTwoNodes().with(new Service("psql-client")).result();

    assertThat(result.elapsed().discovery()).hasSeconds(5);
    assertThat(result.others()).containsEntry("psql-client", "listens on no port");
  }

  @Test
  void a_service_without_its_published_port_is_awaited() {
    var door = new Service("door");
    door.published.add(5000);

    Project project = Project.ofTwoNodes().with(door);

    assertThat(project.awaitedAfter(9)).containsExactly("`door` does not listen on any port yet");
    ObservedProject result = project.result();
    assertThat(result.elapsed().discovery()).hasSeconds(10);
    assertThat(result.notes()).singleElement().asString().endsWith("clients bypass it");
  }

  @Test
  void a_service_that_only_builds_the_image_may_fail() {
    ObservedProject result =
        Project.ofTwoNodes().with(new Service("blueprint").exited(1, PATRONI)).result();

    assertThat(result.others()).containsOnlyKeys("blueprint");
    assertThat(result.notes())
        .containsExactly("`blueprint` exited with exit code 1; the cluster is healthy without it");
  }

  @Test
  void the_exit_of_a_third_node_is_refused_at_once() {
    Service north = new Service("north").exited(1, PATRONI);
    north.variables.add("PATRONI_NAME");
    Project project = Project.ofTwoNodes().with(north);

    assertThat(project.refusal()).isEqualTo("service `north` exited with exit code 1");
    assertThat(project.seconds).isOne();
  }

  @Test
  void the_exit_of_all_nodes_is_the_reason_for_the_missing_cluster() {
    Project project =
        new Project()
            .with(
                Service.store("store"),
                new Service("agent").exited(1, "exporter"),
                new Service("east").exited(0, PATRONI),
                new Service("west").exited(255, PATRONI));

    assertThat(project.refusal()).isEqualTo("service `east` exited with exit code 0");
  }

  @Test
  void a_patroni_that_a_script_has_started_is_a_node_although_it_exits_with_code_0() {
    Service east = new Service("east").exited(0, "/entrypoint.sh");
    east.scripted.add("patroni");

    assertThat(new Project().with(Service.store("store"), east).refusal())
        .isEqualTo("service `east` exited with exit code 0");
  }

  @Test
  void an_exit_without_a_code_is_not_taken_for_a_success() {
    Service door = new Service("door").exited(0, "haproxy -f /haproxy.cfg");
    door.exitCode = OptionalLong.empty();

    assertThat(Project.ofTwoNodes().with(door).refusal())
        .isEqualTo("service `door` exited with an unknown exit code");
  }

  @Test
  void the_exit_of_the_store_is_refused() {
    assertThat(Project.ofTwoNodes().with(new Service("store").exited(2, "run")).refusal())
        .isEqualTo("service `store` exited with exit code 2");
  }

  @Test
  void a_proxy_that_keeps_exiting_does_not_make_the_route_direct() {
    Service door = new Service("door").exited(1, "docker-entrypoint.sh\nhaproxy -f /haproxy.cfg");
    door.status = Status.RESTARTING;
    Project project = Project.ofTwoNodes().with(door);
    assertThat(project.awaitedAfter(30))
        .containsExactly("`door` has exited and is being restarted");

    door.restarts = 9;

    assertThat(project.refusal())
        .isEqualTo("service `door` was restarted 9 times and exited again with exit code 1");
  }

  @Test
  void the_restarts_of_an_agent_are_named_although_it_is_always_seen_running() {
    Service east = new Service("east").patroni();
    east.restarts = 3;

    assertThat(new Project().with(east).awaitedAfter(2))
        .contains("`east` has not started its server, and has exited 3 times");
  }

  @Test
  void an_omitted_proxy_does_not_make_the_route_direct_but_other_omissions_do_not_matter() {
    var omitted = new Service("extra");
    omitted.status = Status.CREATED;
    omitted.omission = Optional.of("it uses the network of this machine");
    assertThat(Project.ofTwoNodes().with(omitted).result().others())
        .containsEntry("extra", "not copied");

    omitted.command = "pgbouncer";

    assertThat(Project.withHaproxy().with(omitted).result().others())
        .containsEntry("extra", "not copied, so clients bypass it and verdicts leave it out");
    assertThat(Project.ofTwoNodes().with(omitted).refusal())
        .isEqualTo("service `extra` cannot be copied: it uses the network of this machine");
  }

  @Test
  void a_store_outside_the_project_is_refused_within_seconds() {
    Service east = new Service("east").waitingPatroni();
    east.store = new SeenPatroni.Store("etcd3", List.of("store:2379"), List.of());
    Project project = new Project().with(east);
    project.allStarted = false;

    assertThat(project.refusal())
        .startsWith("the store of `east` (etcd3: store:2379) is not a service of the project");
    assertThat(project.seconds).isLessThan(5);
  }

  @Test
  void a_store_that_patroni_cannot_use_is_named() {
    Project project =
        new Project().with(Service.store("store"), new Service("east").waitingPatroni());

    assertThat(project.refusal())
        .isEqualTo("Patroni in `east` is waiting for its store (etcd3: store:2379)");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '@',
      quoteCharacter = '`',
      textBlock =
          """
          exec /usr/local/bin/patroni /etc/patroni.yml @ patroni
          exec gosu postgres python3 -m patroni x.yml @ patroni
          sh -c sleep 5 && haproxy -f x.cfg @ haproxy
          until pg_basebackup -h db; do sleep 1; done @ pg_basebackup
          /opt/bitnami/scripts/pgpool/run.sh @ pgpool
          psql -h haproxy -U postgres -d postgres -f init.sql @
          psql -U postgres -c "select 1" @
          patronictl -c /etc/patroni/patroni.yml list @
          haproxy_exporter --haproxy.scrape-uri=x @
          export PGHOST=haproxy @
          ` # patroni starts later` @
          """)
  void programs_count_only_where_a_shell_runs_them(String script, @Nullable String program) {
    assertThat(ClusterPrograms.in(script))
        .containsExactlyElementsOf(Optional.ofNullable(program).stream().toList());
  }
}
