package dev.ordeal.agent.policy.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.Seen;
import dev.ordeal.agent.policy.Settings;
import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.DynamicSettings;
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
            Action.ReplaceData.class,
            replace -> assertThat(replace.old()).isEqualTo(Action.ReplaceData.Old.SET_ASIDE));
  }

  @Test
  void a_duplicate_timeline_is_deleted_if_the_configuration_says_so() {
    assertThat(removing().namesake().decision().actions())
        .singleElement()
        .isInstanceOf(Action.Clone.class);
  }

  private static Seen removing() {
    return Seen.replica()
        .settings(Settings.rewinding(new DynamicSettings.Rewind(false, false, true)));
  }

  @Test
  void in_maintenance_mode_no_data_are_copied() {
    Seen seen = Seen.replica().settings(Settings.paused()).leftBehind();
    assertThat(seen.decision().actions()).isEmpty();
  }

  @Test
  void data_may_be_erased_first_only_if_configured_and_another_replica_is_ahead() {
    assertThat(mayErase(Seen.replica().at(999))).isFalse();
    assertThat(mayErase(removing().at(999))).isTrue();
    assertThat(mayErase(removing().at(1000))).isFalse();
    assertThat(mayErase(removing().at(999).without("node3"))).isFalse();
  }

  private static boolean mayErase(Seen seen) {
    return ((Action.ReplaceData) seen.leftBehind().decision().actions().getFirst()).old()
        == Action.ReplaceData.Old.MAY_BE_DELETED_FIRST;
  }
}
