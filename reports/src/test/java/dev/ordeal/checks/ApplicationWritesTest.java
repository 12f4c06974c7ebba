package dev.ordeal.checks;

import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.EvidenceBuilder;
import dev.ordeal.evidence.NotedFact;
import dev.ordeal.evidence.Range;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Calls 1,000 to 1,299 fail. */
class ApplicationWritesTest {
  private static final Check NONE_LOST = new ApplicationWrites(ApplicationWrites.Kind.LOST, 0, 0);
  private static final Check NONE_DUPLICATED =
      new ApplicationWrites(ApplicationWrites.Kind.DUPLICATED, 0, 0);

  private static EvidenceBuilder calls() {
    return ApplicationRuns.calls(Runs.failover(), at -> at >= 10_000 && at < 13_000);
  }

  private static EvidenceBuilder stored(long lastBeforeFault, Long... twice) {
    return calls()
        .add(
            new Event.ApplicationRows(
                19_990_000_000L,
                List.of(new Range(1, lastBeforeFault), new Range(1_300, 1_989)),
                List.of(twice)));
  }

  @Test
  void failed_calls_may_be_missing_or_present() {
    Runs.passes(NONE_LOST, stored(999));
    Runs.passes(NONE_LOST, stored(1_005));
    Runs.passes(NONE_DUPLICATED, stored(1_005));
  }

  @Test
  void successful_calls_that_are_missing_are_lost() {
    Runs.fails(NONE_LOST, stored(996), "3 of", "number 997");
  }

  @Test
  void a_duplicate_counts_even_if_its_call_failed() {
    Runs.fails(NONE_DUPLICATED, stored(1_005, 1_001L), "1 of", "number 1001");
  }

  @Test
  void without_a_read_back_it_is_inconclusive() {
    Runs.cannotSay(NONE_LOST, calls(), "not read back");
    Runs.cannotSay(NONE_DUPLICATED, calls(), "not read back");
  }

  @Test
  void a_failed_read_back_is_explained() {
    var run =
        calls().add(new Event.Note(19_990_000_000L, new NotedFact.ReadBackFailed("no such table")));

    Runs.cannotSay(NONE_LOST, run, "not read back: no such table");
  }
}
