package dev.ordeal.explore;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Schedules in which only the store is unavailable, for longer than a lease. */
final class StoreOutageTest {
  private static final int SCHEDULES = 3;

  @Test
  void failsafe_mode_prevents_an_outage() {
    var generator = new ScheduleGenerator(List.of("three-nodes-failsafe"));
    List<Long> seeds =
        LongStream.range(1, 1000)
            .filter(seed -> affectsOnlyTheStore(generator.generate(seed).draft()))
            .limit(SCHEDULES)
            .boxed()
            .toList();
    assertThat(seeds).hasSize(SCHEDULES);
    for (long seed : seeds) {
      DraftScenario draft = generator.generate(seed).draft();
      assertThat(draft.promises().get("writes-out")).hasToString("{at-most=500ms}");
      assertThat(ScheduleRun.of(draft, seed, Set.of()).broken()).as(draft.text()).isEmpty();
    }
  }

  private static boolean affectsOnlyTheStore(DraftScenario draft) {
    return draft.promises().containsKey("leader-changes")
        && draft.promises().containsKey("writes-out")
        && draft.text().contains("every-dcs-member");
  }
}
