package dev.ordeal.explore;

import static dev.ordeal.explore.RandomSteps.group;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class StoreRestoredTest {
  private static final DraftStep KILL = DraftStep.once(Duration.ZERO, "kill", "leader");
  private static final DraftStep CUT =
      DraftStep.once(Duration.ZERO, "cut", group("between", "leader", "and", "every-dcs-member"));
  private static final DraftStep RESTORE =
      DraftStep.once(Duration.ZERO, "store-snapshot", "restore");

  private static Set<String> promises(DraftStep... steps) {
    var environment = new DraftEnvironment("three-nodes-quorum", Optional.empty());
    var draft =
        new DraftScenario(
            "a test",
            "Of promises.",
            environment,
            group("writes", "10/s"),
            List.of(steps),
            ScheduleGenerator.promises(environment.plan()));
    return StoreRestored.excusedIfUnnoticed(draft).promises().keySet();
  }

  @Test
  void safety_is_promised_unless_every_node_may_have_missed_the_restore() {
    String[] safety = {ScheduleGenerator.LEADERS_AT_ONCE, ScheduleGenerator.LOST};
    assertThat(promises(KILL, KILL, RESTORE)).contains(safety);
    assertThat(promises(CUT, KILL, KILL)).contains(safety);
    assertThat(promises(CUT, KILL, KILL, RESTORE)).doesNotContain(safety);
    assertThat(promises(KILL, KILL, KILL, RESTORE)).doesNotContain(safety);
  }
}
