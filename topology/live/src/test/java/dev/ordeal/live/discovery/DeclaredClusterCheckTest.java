package dev.ordeal.live.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DeclaredClusterCheckTest {
  @TempDir private Path folder;
  private Service east = Service.primary("east").patroni();
  private Service west = Service.replica("west").patroni();
  private Service door =
      new Service("door")
          .listens(5000, "haproxy", Protocol.PROXY)
          .listens(5001, "haproxy", Protocol.PROXY);

  @Test
  void a_server_on_another_port_is_an_error() {
    assertThat(after(0).isClear()).isTrue();
    east = new Service("east").server(5433);

    assertThat(after(0).refusals())
        .extracting(Obstacle::reason)
        .containsExactly(
            "the environment file expects PostgreSQL of east on port 5432, but it listens on 5433");
  }

  @Test
  void a_rest_api_on_another_port_only_gets_a_note() {
    east = Service.primary("east").patroni(8009);

    assertThat(after(0).isClear()).isTrue();
    assertThat(after(0).notes())
        .singleElement()
        .asString()
        .contains("8008, but it listens on 8009");
  }

  @Test
  void a_proxy_that_starts_is_awaited() {
    door = new Service("door");

    assertThat(after(100).open())
        .extracting(Obstacle::reason)
        .containsExactly("door does not listen on any port");
  }

  @Test
  void a_late_agent_is_awaited_and_one_that_never_starts_is_reported() {
    east = Service.primary("east").runs("repmgrd");
    west = Service.replica("west");
    west.scripted.add("repmgrd");

    assertThat(after(60).open())
        .extracting(Obstacle::reason)
        .containsExactly("`west` has not started its agent");
    assertThat(after(120).isClear()).isTrue();
    assertThat(fit().untested()).containsExactly("failover to west, where no agent had started");
    west.runs("repmgrd");
    assertThat(fit().untested()).isEmpty();
    assertThat(after(0).isClear()).isTrue();
  }

  @Test
  void a_member_of_the_cluster_that_is_no_node_is_an_error_even_before_it_has_data() {
    assertThat(after(0, new Service("north").waitingPatroni()).refusals())
        .singleElement()
        .asString()
        .contains("service north belongs to the cluster");
  }

  @Test
  void other_agents_are_recognized_by_the_system_identifier() {
    east = Service.primary("east").runs("repmgrd");
    west = Service.replica("west").runs("repmgrd");
    Service north = Service.replica("north").runs("repmgrd");

    assertThat(after(0, north).refusals()).hasSize(1);
    assertThat(after(0, north.ofCluster("7002")).refusals()).isEmpty();
  }

  @Test
  void replicas_that_cannot_take_over_may_be_left_out() {
    Service standby = Service.replica("standby").patroni();
    standby.keyPrefix = Optional.of("/service/elsewhere/");

    ObstacleTimer.Outcome outcome = after(0, standby, Service.replica("reports"));

    assertThat(outcome.isClear()).isTrue();
    assertThat(outcome.notes()).hasSize(2);
  }

  private DeclaredClusterCheck fit(Service... others) {
    List<SeenService> seen =
        Stream.concat(Stream.of(east, west, door), Stream.of(others)).map(Service::seen).toList();
    return new DeclaredClusterCheck(Declared.cluster(folder, "", "door"), seen);
  }

  private ObstacleTimer.Outcome after(int seconds, Service... others) {
    List<Obstacle> obstacles = fit(others).obstacles();
    var patience = new ObstacleTimer();
    patience.judge(obstacles, Duration.ZERO);
    return patience.judge(obstacles, Duration.ofSeconds(seconds));
  }
}
