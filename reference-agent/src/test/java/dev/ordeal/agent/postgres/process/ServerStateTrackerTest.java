package dev.ordeal.agent.postgres.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.world.Moment;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class ServerStateTrackerTest {
  private final ServerStateTracker state = new ServerStateTracker();

  private ServerState whenItEnds(boolean cleanly) {
    state.ended(cleanly);
    return state.get();
  }

  @Test
  void an_unclean_end_without_a_stop_request_is_a_crash() {
    state.starting(ServerState.STARTING);
    state.answered();
    assertThat(state.get()).isEqualTo(ServerState.RUNNING);
    assertThat(whenItEnds(false)).isEqualTo(ServerState.CRASHED);
  }

  @Test
  void a_clean_end_without_a_stop_request_is_a_stop() {
    state.starting(ServerState.STARTING);
    assertThat(whenItEnds(true)).isEqualTo(ServerState.STOPPED);
  }

  @Test
  void an_unclean_end_after_a_stop_request_is_a_stop() {
    state.starting(ServerState.STARTING);
    state.stopping();
    assertThat(whenItEnds(false)).isEqualTo(ServerState.STOPPED);
  }

  @Test
  void an_answer_during_a_stop_does_not_turn_it_into_a_crash() {
    state.starting(ServerState.STARTING);
    state.stopping();
    state.answered();
    state.become(ServerState.STOPPED);
    assertThat(whenItEnds(false)).isEqualTo(ServerState.STOPPED);
  }

  @Test
  void the_initial_state_is_stopped() {
    assertThat(whenItEnds(false)).isEqualTo(ServerState.STOPPED);
  }

  @ParameterizedTest
  @EnumSource(names = {"START_FAILED", "INITDB_FAILED", "CUSTOM_BOOTSTRAP_FAILED"})
  void a_failed_state_lasts_until_the_next_start(ServerState failed) {
    state.become(failed);
    assertThat(whenItEnds(true)).isEqualTo(failed);
    state.starting(ServerState.STARTING);
    assertThat(state.get()).isEqualTo(ServerState.STARTING);
  }

  @ParameterizedTest
  @EnumSource(names = {"STOPPING", "BOOTSTRAP_STARTING"})
  void an_answer_does_not_end_a_transitional_state(ServerState transitional) {
    state.become(transitional);
    state.answered();
    assertThat(state.get()).isEqualTo(transitional);
  }

  @Test
  void a_server_that_rejects_connections_for_five_seconds_is_starting() {
    var tracker = new ServerStateTracker();
    Moment crash = new Moment(0);
    tracker.answered();
    tracker.rejected(crash);
    tracker.answered();
    tracker.rejected(crash.plus(Duration.ofSeconds(10)));
    tracker.rejected(crash.plus(Duration.ofSeconds(14)));
    assertThat(tracker.get()).isEqualTo(ServerState.RUNNING);
    tracker.rejected(crash.plus(Duration.ofSeconds(15)));
    assertThat(tracker.get()).isEqualTo(ServerState.STARTING);
  }
}
