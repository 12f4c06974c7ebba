package dev.ordeal.checks;

import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Event.IntegrityChecked.Subject;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class IntegrityTest {
  @ParameterizedTest
  @EnumSource
  void the_worst_result_decides(Subject subject) {
    var check = new Integrity(subject);
    Event first = result(subject, "node1", Optional.of(true));
    Event second = result(subject, "node2", Optional.of(true));
    Event unknown = result(subject, "node3", Optional.empty());

    Runs.passes(
        check,
        Runs.failover().add(first).add(second).add(result(subject, "node3", Optional.of(true))));
    Runs.fails(
        check,
        Runs.failover().add(unknown).add(result(subject, "node2", Optional.of(false))),
        "the detail");
    Runs.cannotSay(
        check,
        Runs.failover().add(first).add(second).add(unknown),
        "node3 has no result: the detail");
  }

  @Test
  void what_was_not_checked_is_inconclusive() {
    Event one = result(Subject.RELATIONS, "node1", Optional.of(true));

    Runs.cannotSay(
        new Integrity(Subject.RELATIONS), Runs.failover().add(one), "nodes were checked");
    Runs.cannotSay(new Integrity(Subject.ARCHIVE), Runs.failover().add(one), "checked only if");
  }

  private static Event result(Subject subject, String node, Optional<Boolean> intact) {
    return new Event.IntegrityChecked(19_990_000_000L, subject, node, intact, "the detail");
  }
}
