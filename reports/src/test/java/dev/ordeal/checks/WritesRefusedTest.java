package dev.ordeal.checks;

import dev.ordeal.evidence.ClientOutcome;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.EvidenceBuilder;
import dev.ordeal.evidence.OperationKind;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class WritesRefusedTest {
  private static final Event REFUSED =
      new Event.ClientOperation(
          14_000_000_000L,
          100_000,
          "p",
          "s",
          Event.PRIMARY,
          OperationKind.APPEND,
          13_999_000_000L,
          13_999_000_000L,
          ClientOutcome.DEFINITE,
          "w2",
          Optional.of(1L),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.of("25006"));

  @Test
  void writes_that_fail_for_other_reasons_do_not_count() {
    Runs.passes(new WritesRefused(0), Runs.failover());
  }

  @Test
  void a_write_to_a_read_only_server_counts() {
    Runs.fails(new WritesRefused(0), Runs.failover().add(REFUSED), "1 of", "read-only");
    Runs.passes(new WritesRefused(1), Runs.failover().add(REFUSED));
  }

  @Test
  void too_few_writes_are_inconclusive() {
    Runs.cannotSay(new WritesRefused(0), new EvidenceBuilder().ended(1), "at least 100");
  }
}
