package dev.ordeal.live.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.observed.ObservedProject;
import dev.ordeal.environment.observed.ObservedProject.Timing;
import dev.ordeal.environment.plan.AgentPlan;
import dev.ordeal.environment.plan.Replication.Mode;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AgentSettingsTest {
  private static Project patroni(String dynamic) {
    Project project = Project.ofTwoNodes().with(Service.replica("north").patroni());
    project.service("east").dynamic = dynamic;
    return project;
  }

  private static Timing seconds(int ttl, int loopWait, int retryTimeout) {
    return new Timing(
        Duration.ofSeconds(ttl), Duration.ofSeconds(loopWait), Duration.ofSeconds(retryTimeout));
  }

  @Test
  void missing_times_are_patronis_defaults() {
    ObservedProject.Agent agent = patroni("{\"ttl\": \"40\"}").result().agent();

    assertThat(agent.kind()).isEqualTo(AgentPlan.Kind.PATRONI);
    assertThat(agent.timing()).contains(seconds(40, 10, 10));
    assertThat(agent.keyPrefix()).contains("/service/shop/");
  }

  @Test
  void times_are_those_that_patroni_makes_of_the_configured_ones() {
    Project project = patroni("{\"ttl\": 20, \"loop_wait\": 2, \"retry_timeout\": 20}");

    assertThat(project.result().agent().timing()).contains(seconds(20, 1, 9));
    assertThat(project.result().notes())
        .containsExactly(
            "Patroni uses ttl 20, loop_wait 1, retry_timeout 9 instead of the configured ttl 20,"
                + " loop_wait 2, retry_timeout 20");

    project.service("east").version = "3.1.2";
    assertThat(project.result().agent().timing()).contains(seconds(20, 2, 20));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"synchronous_mode": false, "synchronous_mode_strict": true} | ASYNCHRONOUS | 0
          {"synchronous_mode": true}                                   | SYNCHRONOUS  | 1
          {"synchronous_mode": "on", "synchronous_mode_strict": true}  | STRICT       | 1
          {"synchronous_mode": "quorum", "synchronous_node_count": 2}  | QUORUM       | 2
          {"synchronous_mode": true, "synchronous_node_count": 5}      | SYNCHRONOUS  | 2
          """)
  void patroni_decides_the_mode(String dynamic, Mode mode, int standbys) {
    var replication = patroni(dynamic).result().replication();

    assertThat(replication.mode()).isEqualTo(mode);
    assertThat(replication.synchronousStandbys()).isEqualTo(standbys);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''                   | on           | ASYNCHRONOUS | 0
          *                    | on           | SYNCHRONOUS  | 1
          first_one, west      | remote_apply | SYNCHRONOUS  | 1
          2 ("north", "west")  | on           | SYNCHRONOUS  | 2
          FIRST 1 (north,west) | on           | SYNCHRONOUS  | 1
          any 2(*)             | on           | QUORUM       | 2
          *                    | local        | ASYNCHRONOUS | 0
          """)
  void without_patroni_the_primary_decides(String names, String commit, Mode mode, int standbys) {
    Service east = Service.primary("east").runs("repmgrd");
    east.standbyNames = names;
    east.synchronousCommit = commit;

    ObservedProject result =
        new Project()
            .with(
                east,
                Service.replica("north").runs("repmgrd"),
                Service.replica("west").runs("repmgrd"))
            .result();

    assertThat(result.replication().mode()).isEqualTo(mode);
    assertThat(result.replication().synchronousStandbys()).isEqualTo(standbys);
    assertThat(result.agent().kind()).isEqualTo(AgentPlan.Kind.OTHER);
    assertThat(result.agent().program()).contains("repmgrd");
    assertThat(result.agent().timing()).isEmpty();
  }

  @Test
  void an_agent_that_starts_after_its_server_is_awaited() {
    Project project = new Project().with(Service.primary("east"), Service.replica("west"));
    project.service("east").scripted.add("repmgrd");
    assertThat(project.awaitedAfter(3)).containsExactly("`east` has not started its agent");

    project.service("east").runs("repmgrd");
    assertThat(project.awaitedAfter(3)).containsExactly("`west` has not started its agent");

    project.service("west").runs("repmgrd");
    assertThat(project.result().notes()).isEmpty();
  }

  @Test
  void an_agent_that_never_starts_gets_a_note() {
    ObservedProject result =
        new Project()
            .with(Service.primary("east").runs("repmgrd"), Service.replica("west"))
            .result();

    assertThat(result.notes()).containsExactly("no agent runs in west, unlike in the other nodes");
    assertThat(result.elapsed().discovery()).hasSeconds(10);
  }

  @Test
  void an_agent_that_a_running_script_will_start_is_awaited_during_a_long_setup() {
    Service west = Service.replica("west");
    west.scripted.add("repmgrd");
    var project = new Project().with(Service.primary("east").runs("repmgrd"), west);

    assertThat(project.awaitedAfter(45)).containsExactly("`west` has not started its agent");
    west.runs("repmgrd");
    assertThat(project.result().notes()).isEmpty();
  }

  @Test
  void the_reference_agent_is_recorded_if_every_node_runs_it() {
    Project project = patroni("{\"ttl\": 5, \"loop_wait\": 1, \"retry_timeout\": 4}");
    project.service("east").isReferenceAgent = true;
    project.service("west").isReferenceAgent = true;

    assertThat(project.result().agent().kind()).isEqualTo(AgentPlan.Kind.PATRONI);

    project.service("north").isReferenceAgent = true;
    ObservedProject.Agent agent = project.result().agent();

    assertThat(agent.kind()).isEqualTo(AgentPlan.Kind.REFERENCE);
    assertThat(agent.timing()).hasValue(seconds(5, 1, 2));
  }
}
