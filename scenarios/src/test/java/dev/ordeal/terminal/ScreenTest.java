package dev.ordeal.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.WaitReporter.Report;
import dev.ordeal.world.Moment;
import java.io.StringWriter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ScreenTest {
  private static final Moment NOW = new Moment(0);

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  private static Optional<Report> report(String detail) {
    return Optional.of(new Report("the start", detail, Duration.ofSeconds(6)));
  }

  /** The lines that a terminal shows. */
  private List<String> visible() {
    return List.of(out.toString().replaceAll("[^\n]*\r\u001b\\[2K", "").split("\n", -1));
  }

  @Test
  void on_a_terminal_the_report_replaces_the_last_line_until_the_wait_ends() {
    var screen = new Screen(out, err, true, () -> 40);
    var printer = new EscapingPrinter(screen.out(), false);
    printer.print("trial 1: ");

    screen.update(report("node2 is not streaming from node1"), NOW);
    assertThat(visible()).containsExactly("waiting (6 s): node2 is not streaming …");

    printer.print("held\ntrial 2: old");
    printer.clearLine();
    printer.print("trial 2: new");
    screen.update(report(""), NOW);
    assertThat(visible()).containsExactly("trial 1: held", "waiting for the start (6 s)");

    screen.update(Optional.empty(), NOW);
    assertThat(visible()).containsExactly("trial 1: held", "trial 2: new");
    assertThat(err.toString()).isEmpty();
  }

  @Test
  void an_error_does_not_continue_the_report() {
    var screen = new Screen(out, out, true, () -> 80);
    screen.update(report(""), NOW);

    new EscapingPrinter(screen.err(), false).println("failed");

    assertThat(visible()).containsExactly("failed", "");
  }

  @Test
  void in_a_pipe_reports_are_whole_lines_on_standard_error() {
    var screen = new Screen(out, err, false, () -> 40);
    var printer = new EscapingPrinter(screen.out(), false);
    printer.print("trial 1: ");

    screen.update(report("node2 is not streaming"), NOW);
    printer.println("held");

    assertThat(out).hasToString("trial 1: held\n");
    assertThat(err).hasToString("\nordeal: waiting for the start (6 s): node2 is not streaming\n");
  }
}
