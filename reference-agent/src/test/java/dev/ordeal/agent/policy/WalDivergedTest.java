package dev.ordeal.agent.policy;

import static dev.ordeal.agent.policy.Decisions.decides;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.DynamicSettings.Rewind;
import org.junit.jupiter.api.Test;

class WalDivergedTest {
  private static Seen diverged(boolean rewind, boolean removeOnFailure, boolean removeOnDiverged) {
    return Seen.replica()
        .diverged()
        .settings(Settings.rewinding(new Rewind(rewind, removeOnFailure, removeOnDiverged)));
  }

  @Test
  void pg_rewind_comes_before_a_new_copy() {
    assertThat(diverged(true, true, true).decision().actions())
        .singleElement()
        .isInstanceOf(Action.Rejoin.class);
  }

  @Test
  void without_pg_rewind_the_data_is_replaced_only_if_the_configuration_permits_it() {
    assertThat(diverged(false, false, true).decision().actions())
        .singleElement()
        .isInstanceOf(Action.Clone.class);
    decides(diverged(false, true, false), "log-diverged");
    assertThat(diverged(false, false, false).decision().reason())
        .endsWith("use_pg_rewind is off; reinitialize this member");
  }
}
