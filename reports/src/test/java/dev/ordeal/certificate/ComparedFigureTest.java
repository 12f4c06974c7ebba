package dev.ordeal.certificate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checks.Figure;
import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.Verdict;
import java.util.List;
import org.junit.jupiter.api.Test;

class ComparedFigureTest {
  private static Verdict verdict(String promise, Figure... figures) {
    return new Verdict(promise, "", Outcome.PASS, "", List.of(), List.of(figures));
  }

  @Test
  void finds_what_the_check_compares() {
    var out = new Figure("writes out", 3.402, "s");
    var phase = new Figure("detection", 1, "s");
    assertThat(ComparedFigure.of(verdict("writes-out", out, phase))).contains(out);

    var acknowledged = new Figure("writes acknowledged", 5000, "1");
    var lost = new Figure("writes lost", 0, "1");
    assertThat(ComparedFigure.of(verdict("acknowledged-writes-lost", acknowledged, lost)))
        .contains(lost);
    var wait = new Figure("longest wait so far", 60, "s");
    assertThat(ComparedFigure.of(verdict("clients-served-again", wait))).contains(wait);
  }

  @Test
  void is_empty_without_a_value() {
    assertThat(ComparedFigure.of(verdict("writes-out", Figure.unknown("writes out", "s"))))
        .isEmpty();
    assertThat(ComparedFigure.of(verdict("story"))).isEmpty();
    var operations = new Figure("register operations", 700, "1");
    assertThat(ComparedFigure.of(verdict("registers-linearizable", operations))).isEmpty();
  }
}
