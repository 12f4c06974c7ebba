package dev.ordeal.agent.policy.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.Seen;
import dev.ordeal.agent.policy.Settings;
import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import org.junit.jupiter.api.Test;

class WalMissingTest {
  @Test
  void a_replica_is_copied_again_if_its_leader_no_longer_has_the_next_wal() {
    Decision decision = Seen.replica().leftBehind().decision();
    assertThat(decision.rule()).isEqualTo("log-left-behind");
    assertThat(decision.actions())
        .singleElement()
        .isInstanceOfSatisfying(
            Action.ReplaceData.class,
            replace -> assertThat(replace.copy().source().name()).isEqualTo("node2"));
  }

  @Test
  void with_an_archive_the_server_keeps_looking_there() {
    Seen seen = Seen.replica().settings(Settings.archive()).leftBehind();
    assertThat(seen.decision().rule()).isEqualTo("following");
  }

  @Test
  void an_archive_does_not_help_if_two_timelines_have_the_same_number() {
    Seen seen = Seen.replica().settings(Settings.archive()).namesake();
    assertThat(seen.decision().actions())
        .singleElement()
        .isInstanceOfSatisfying(
            Action.Clone.class, copy -> assertThat(copy.source().name()).isEqualTo("node2"));
  }

  @Test
  void in_maintenance_mode_no_data_are_copied() {
    Seen seen = Seen.replica().settings(Settings.paused()).leftBehind();
    assertThat(seen.decision().actions()).isEmpty();
  }

  @Test
  void data_may_be_erased_first_only_if_another_replica_is_ahead() {
    assertThat(mayErase(Seen.replica().at(999))).isTrue();
    assertThat(mayErase(Seen.replica().at(1000))).isFalse();
    assertThat(mayErase(Seen.replica().at(999).without("node3"))).isFalse();
  }

  private static boolean mayErase(Seen seen) {
    return ((Action.ReplaceData) seen.leftBehind().decision().actions().getFirst()).mayErase();
  }
}
