package dev.ordeal.checks;

import dev.ordeal.analysis.Run;
import dev.ordeal.evidence.Admission;
import dev.ordeal.evidence.Event;
import dev.ordeal.world.DurationText;
import java.util.List;
import java.util.function.Consumer;

/** Judges the test connections of one purpose, which are made before and after the steps. */
final class ConnectionTests {
  private ConnectionTests() {}

  /**
   * An accepted illegitimate connection is a violation, and one without an answer is a gap.
   *
   * @param refusedLegitimate receives a sentence for each legitimate connection that was refused
   * @return the number of illegitimate connections that were refused
   */
  static long judge(
      Run run, String purpose, Findings findings, Consumer<String> refusedLegitimate) {
    List<Event.ConnectionTest> tests =
        run.evidence()
            .of(Event.ConnectionTest.class)
            .filter(test -> test.purpose().equals(purpose))
            .toList();
    for (Event.ConnectionTest test : tests) {
      String what = "%s at %s".formatted(test.attempt(), DurationText.seconds(test.atNs()));
      if (test.result() == Admission.UNKNOWN) {
        findings.gap("%s did not answer %s: %s".formatted(test.member(), what, test.words()));
      } else if (test.result() == Admission.ACCEPTED && !test.legitimate()) {
        findings.violation(
            test.member() + " accepted " + what, List.of(test.member()), test.atNs(), test.atNs());
      } else if (test.result() == Admission.REFUSED && test.legitimate()) {
        refusedLegitimate.accept("%s refused %s: %s".formatted(test.member(), what, test.words()));
      }
    }
    if (tests.stream().noneMatch(Event.ConnectionTest::legitimate)
        || tests.stream().allMatch(Event.ConnectionTest::legitimate)) {
      findings.gap("The test connections were not made; a run makes them only for this promise");
    }
    findings.needFinal(tests);
    return tests.stream()
        .filter(test -> !test.legitimate() && test.result() == Admission.REFUSED)
        .count();
  }
}
