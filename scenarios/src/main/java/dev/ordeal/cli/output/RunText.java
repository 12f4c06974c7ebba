package dev.ordeal.cli.output;

import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.Verdict;
import dev.ordeal.engine.Judgement;
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.language.Scenario;
import dev.ordeal.safety.RunSafety;
import dev.ordeal.safety.SafetyFinding;
import dev.ordeal.terminal.ExitCode;
import dev.ordeal.terminal.TerminalText;
import dev.ordeal.trials.AgentDescription;
import dev.ordeal.trials.ShellCommand;
import dev.ordeal.trials.StoreChoice;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The lines that {@code run} prints before a run starts and after its verdict.
 *
 * @param read the scenario as in its file
 * @param effective the same under the chosen agent, on the chosen store
 */
public record RunText(Scenario read, Scenario effective, String world) {
  public List<String> beginning(long seed, Path folder) {
    List<String> lines = new ArrayList<>();
    lines.add(
        "\"%s\", world: %s, seed: %d, folder: %s"
            .formatted(TerminalText.line(effective.title()), world, seed, folder));
    lines.add("agent: " + AgentDescription.explained(effective.plan()));
    if (effective.plan().store().kind() != StoreKind.DEFAULT) {
      lines.add("store: " + StoreChoice.of(effective.plan()));
    }
    lines.addAll(replacedTimes());
    return lines;
  }

  /**
   * The lines after the verdict.
   *
   * @param folder the run folder
   * @param command the command that repeats the run
   */
  public List<String> end(Judgement judgement, RunSafety safety, Path folder, String command) {
    List<String> lines = new ArrayList<>(replacedTimes());
    if (judgement.surprises().stream().anyMatch(RunText::isLongOutage)) {
      lines.add(
          "To set your own bound, change `writes-out` in a copy of %s, then run the copy or: %s"
              .formatted(
                  TerminalText.line(read.position().file()),
                  ShellCommand.of("judge", folder.toString(), "--scenario", "COPY")));
    }
    lines.add("Open the timeline and logs: " + ShellCommand.of("show", folder.toString()));
    if (judgement.outcome() != Outcome.PASS) {
      lines.add("Repeat: " + command);
      if (judgement.surprises().isEmpty()) {
        lines.add(
            "%s: %s, as expected of %s; the exit code is still %d."
                .formatted(
                    TrialLines.promisesWith(judgement, judgement.outcome()),
                    judgement.outcome().text(),
                    AgentDescription.names(effective.plan()),
                    ExitCode.of(judgement.outcome()).number()));
      }
    } else {
      unpromisedHarm(safety).ifPresent(lines::add);
    }
    return lines;
  }

  /** The last line of a run in which every promise held, although it did harm. */
  public static Optional<String> unpromisedHarm(RunSafety safety) {
    List<SafetyFinding> harms = SafetyFinding.violations(RunSafety.headlines(List.of(safety)));
    return harms.isEmpty()
        ? Optional.empty()
        : Optional.of(SafetyFinding.qualified("The exit code is 0", true, harms) + ".");
  }

  private static boolean isLongOutage(Verdict verdict) {
    return verdict.promise().equals("writes-out") && verdict.outcome() == Outcome.FAIL;
  }

  private List<String> replacedTimes() {
    return AgentDescription.replacedTimes(read, effective).map(text -> "note: " + text).stream()
        .toList();
  }
}
