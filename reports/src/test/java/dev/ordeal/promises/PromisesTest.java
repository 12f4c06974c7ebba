package dev.ordeal.promises;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checks.Figure;
import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.Verdict;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PromisesTest {
  private static Verdict verdict(String promise, Figure... figures) {
    return new Verdict(promise, "", Outcome.PASS, "", List.of(), List.of(figures));
  }

  @Test
  void finds_what_the_check_compares() {
    var out = new Figure("writes out", 3.402, "s");
    var phase = new Figure("detection", 1, "s");
    assertThat(Promises.comparedFigure(verdict("writes-out", out, phase))).contains(out);

    var acknowledged = new Figure("writes acknowledged", 5000, "1");
    var lost = new Figure("writes lost", 0, "1");
    assertThat(Promises.comparedFigure(verdict("acknowledged-writes-lost", acknowledged, lost)))
        .contains(lost);
    var wait = new Figure("longest wait so far", 60, "s");
    assertThat(Promises.comparedFigure(verdict("clients-served-again", wait))).contains(wait);
  }

  @Test
  void compares_nothing_without_a_value() {
    assertThat(Promises.comparedFigure(verdict("writes-out", Figure.unknown("writes out", "s"))))
        .isEmpty();
    assertThat(Promises.comparedFigure(verdict("story"))).isEmpty();
    var operations = new Figure("register operations", 700, "1");
    assertThat(Promises.comparedFigure(verdict("registers-linearizable", operations))).isEmpty();
  }

  @Test
  void puts_a_broken_restore_before_the_change_stream_which_mere_duplicates_can_break() {
    assertThat(
            Stream.of(verdict("changes-delivered"), verdict("backup-restores"))
                .sorted(Promises.worstFirst())
                .map(Verdict::promise))
        .containsExactly("backup-restores", "changes-delivered");
  }

  @Test
  void puts_damage_to_data_first_and_leaves_the_others_in_their_order() {
    List<String> worstFirst =
        List.of(
            "leaders-at-once",
            "acknowledged-writes-lost",
            "timelines-lost",
            "application-writes-lost",
            "data-intact",
            "registers-linearizable",
            "writes-misrouted",
            "availability",
            "writes-out");
    Stream<String> given =
        Stream.concat(
            Stream.of("availability", "writes-out"), worstFirst.subList(0, 7).reversed().stream());
    assertThat(given.map(name -> verdict(name)).sorted(Promises.worstFirst()).map(Verdict::promise))
        .isEqualTo(worstFirst);
  }
}
