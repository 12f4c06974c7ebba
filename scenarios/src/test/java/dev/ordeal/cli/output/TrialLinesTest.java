package dev.ordeal.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checks.Expected;
import dev.ordeal.checks.Figure;
import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.Verdict;
import dev.ordeal.engine.Judgement;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Phase;
import dev.ordeal.language.Scenario;
import dev.ordeal.language.ScenarioReader;
import dev.ordeal.safety.OutageFigures;
import dev.ordeal.safety.RunSafety;
import dev.ordeal.terminal.EscapingPrinter;
import dev.ordeal.terminal.Terminal;
import dev.ordeal.trials.FinishedTrial;
import dev.ordeal.trials.TrialSet;
import dev.ordeal.yaml.Problems;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class TrialLinesTest {
  private static final Path FILE =
      Path.of(System.getProperty("ordeal.home"), "scenarios/library/server-crashes.yaml");
  private static final Expected BREAKS =
      new Expected(List.of("writes-out"), List.of(), List.of(), "no agent checks the disk");

  @Test
  void an_expected_break_is_marked_as_expected() {
    assertThat(words(Outcome.FAIL, BREAKS))
        .isEqualTo("broken as expected: writes-out, writes out 17.351 s");
    assertThat(words(Outcome.FAIL, Expected.HOLDS))
        .isEqualTo("broken: writes-out, writes out 17.351 s");
  }

  @Test
  void a_held_promise_is_never_marked() {
    assertThat(words(Outcome.PASS, BREAKS)).isEqualTo("held, writes out 17.351 s");
    assertThat(words(Outcome.PASS, Expected.HOLDS)).isEqualTo("held, writes out 17.351 s");
  }

  private static String words(Outcome outcome, Expected expected) {
    var figure = new Figure("writes out", 17.351, "s");
    var verdict =
        new Verdict("writes-out", "at most 10 s", outcome, "", List.of(), List.of(figure));
    return TrialLines.describe(
        new Judgement(List.of(verdict), expected),
        OutageFigures.length(List.of(verdict), RunSafety.UNKNOWN));
  }

  @Test
  void a_terminal_shows_what_a_trial_does_until_it_ends() {
    var printed = new StringWriter();
    var lines = new TrialLines(new EscapingPrinter(printed, false), 3, true);
    TrialSet set = TrialSet.of(FILE, scenario(), Optional.empty());
    lines.printStart(set, 7);
    Consumer<Event> live = lines.live(set).getFirst();
    live.accept(new Event.PhaseStarted(2_000_000_000, Phase.WARM_UP));
    live.accept(new Event.Note(2_100_000_000, "too soon for another line"));
    lines.printEnd(new FinishedTrial(set, 7, Path.of("run"), Optional.empty(), "no engine"));

    String start = "1/3  server-crashes under %s, seed 7: ".formatted(set.label());
    List<String> written = List.of(printed.toString().split("\r\u001b\\[2K", -1));
    assertThat(written).hasSize(3);
    assertThat(written.get(0)).isEqualTo(start);
    assertThat(written.get(1))
        .startsWith(start + "2.0 s, 0 writes, 0 failed | warming up")
        .hasSizeLessThan(Terminal.width());
    assertThat(written.get(2)).isEqualTo(start + "failed to run: no engine\n");
  }

  @Test
  void a_note_on_the_environment_follows_the_first_trial_that_has_it() {
    var printed = new StringWriter();
    var lines = new TrialLines(new EscapingPrinter(printed, false), 2, false);
    TrialSet set = TrialSet.of(FILE, scenario(), Optional.empty());
    for (long seed : List.of(7L, 8L)) {
      lines.printStart(set, seed);
      for (Consumer<Event> listener : lines.live(set)) {
        listener.accept(new Event.PhaseStarted(0, Phase.START));
        listener.accept(new Event.Note(1, "the leader key cannot be read"));
      }
      lines.printEnd(new FinishedTrial(set, seed, Path.of("run"), Optional.empty(), "no engine"));
    }

    assertThat(printed.toString().lines())
        .hasSize(3)
        .element(1)
        .isEqualTo("note: the leader key cannot be read");
  }

  private static Scenario scenario() {
    return ScenarioReader.read(FILE, new Problems()).orElseThrow();
  }
}
