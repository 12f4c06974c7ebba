package dev.ordeal.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Phase;
import dev.ordeal.language.Step;
import dev.ordeal.language.StepAction;
import dev.ordeal.terminal.EscapingPrinter;
import dev.ordeal.yaml.Position;
import java.io.StringWriter;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ProgressLinesTest {
  private static final String CLEAR = "\r\u001b[2K";

  private static final List<Step> STEPS = steps("reconfigure: a", "wait: 2s");

  private final StringWriter printed = new StringWriter();

  private static List<Step> steps(String... texts) {
    return Stream.of(texts)
        .map(text ->
            new Step(
                new Position("", 1, 1),
                "wait",
                text,
                Step.Pause.NONE,
                false,
                Optional.empty(),
                new StepAction.Wait()))
        .toList();
  }

  private void printProgress(boolean terminal) {
    var lines = new ProgressLines(new EscapingPrinter(printed, false), terminal, STEPS);
    lines.accept(new Event.PhaseStarted(0, Phase.FAULTS));
    lines.accept(
        new Event.StepStarted(500_000_000, 0, "reconfigure:\n  a: \u001b[2J", "reconfigure"));
    lines.end();
  }

  @Test
  void a_terminal_has_a_status_line() {
    printProgress(true);
    assertThat(printed.toString())
        .isEqualTo(
            CLEAR
                + "   0.000 s  faults\n"
                + CLEAR
                + "   0.500 s    step 1: reconfigure: a: \\u001b[2J\n"
                + CLEAR
                + "     0.5 s, 0 writes, 0 failed | step 1 of 2: reconfigure: a | next: wait: 2s"
                + CLEAR);
  }

  @Test
  void without_a_terminal_there_is_no_status_line() {
    printProgress(false);
    assertThat(printed.toString())
        .isEqualTo("   0.000 s  faults\n   0.500 s    step 1: reconfigure: a: \\u001b[2J\n");
  }

  @Test
  void the_status_line_says_what_happens_now_and_next() {
    var live = new LiveLine(STEPS);
    assertThat(live.text(0, 200)).endsWith("| starting the environment | next: warming up");
    live.accept(new Event.PhaseStarted(0, Phase.WARM_UP));
    assertThat(live.text(0, 200)).endsWith("| warming up | next: reconfigure: a");
    live.accept(new Event.PhaseStarted(0, Phase.FAULTS));
    live.accept(new Event.StepStarted(0, 0, "reconfigure: a", "reconfigure"));
    live.accept(new Event.StepEnded(0, 0, true, ""));
    assertThat(live.text(0, 200)).endsWith("| between steps | next: wait: 2s");
    live.accept(new Event.StepStarted(0, 1, "wait: 2s", "wait"));
    assertThat(live.text(0, 200)).endsWith("| step 2 of 2: wait: 2s | next: healing all faults");
    live.accept(new Event.PhaseStarted(0, Phase.SETTLE));
    live.accept(new Event.StepEnded(0, 1, true, ""));
    assertThat(live.text(0, 200)).contains("| waiting until all replicas stream again | next: ");
    assertThat(live.text(0, 30)).hasSize(30).endsWith("…");
  }
}
