package dev.ordeal.cli.output;

import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.Verdict;
import dev.ordeal.safety.RunSafety;
import dev.ordeal.safety.SafetyFinding;
import dev.ordeal.terminal.ExitCode;
import dev.ordeal.terminal.TerminalText;
import dev.ordeal.trials.AgentGrowth;
import dev.ordeal.trials.ShellCommand;
import dev.ordeal.trials.SoakRound;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;

/** Prints a line for every round of a soak, and the result. */
public record SoakPrinter(PrintWriter out) {
  private static final double MEBIBYTE = 1 << 20;

  public void line(SoakRound round) {
    double memory =
        round.agents().stream().mapToLong(use -> use.use().memoryBytes()).max().orElse(0)
            / MEBIBYTE;
    out.printf(
        Locale.ROOT,
        "round %d, seed %d, %.0f s: %s; largest agent %.0f MiB%n",
        round.number(),
        round.seed(),
        round.lasted().toMillis() / 1e3,
        outcome(round) + TerminalText.line(SafetyFinding.suffix(round.safety().findings())),
        memory);
    out.flush();
  }

  private static String outcome(SoakRound round) {
    Outcome outcome = round.judgement().outcome();
    return outcome == Outcome.PASS
        ? outcome.text()
        : outcome.text() + ": " + TrialLines.promisesWith(round.judgement(), outcome);
  }

  /**
   * Prints the result; the exit code is {@link ExitCode#BROKEN} if a promise was broken or an agent
   * leaks, and {@link ExitCode#INCONCLUSIVE} unless most rounds have a verdict.
   */
  public ExitCode print(List<SoakRound> rounds) {
    List<SoakRound> broken =
        rounds.stream().filter(round -> round.judgement().outcome() == Outcome.FAIL).toList();
    long inconclusive =
        rounds.stream()
            .filter(round -> round.judgement().outcome() == Outcome.INCONCLUSIVE)
            .count();
    out.println();
    List<SafetyFinding> safety =
        RunSafety.headlines(rounds.stream().map(SoakRound::safety).toList());
    new ResultLines(out).print(safety);
    for (SoakRound round : broken) {
      round.judgement().verdicts().stream()
          .filter(verdict -> verdict.outcome() == Outcome.FAIL)
          .map(Verdict::words)
          .forEach(out::println);
      out.println("Evidence: " + round.run());
      out.println(
          "Repeat this round alone: "
              + ShellCommand.of(
                  "run", round.file().toString(), "--seed", Long.toString(round.seed())));
    }
    List<AgentGrowth> growth = AgentGrowth.of(rounds.stream().map(SoakRound::agents).toList());
    growth.forEach(this::print);
    boolean leaks = growth.stream().anyMatch(AgentGrowth::isLeak);
    if (growth.isEmpty()) {
      out.printf(
          "Too few rounds to check the agents for leaks; at least %d are required.%n",
          AgentGrowth.LEAST_ROUNDS);
    }
    out.printf(
        Locale.ROOT,
        "%s in %.0f min, %s.%n",
        TerminalText.count(rounds.size(), "round"),
        rounds.stream().mapToLong(round -> round.lasted().toMillis()).sum() / 60e3,
        SafetyFinding.qualified(
            broken.size()
                + " broken"
                + (inconclusive == 0 ? "" : ", " + inconclusive + " inconclusive")
                + (leaks ? ", and an agent leaks" : ""),
            broken.isEmpty() && !leaks,
            safety));
    out.flush();
    if (leaks || !broken.isEmpty()) {
      return ExitCode.BROKEN;
    }
    long judged = rounds.stream().filter(round -> round.judgement().isConclusive()).count();
    return inconclusive == rounds.size() || judged <= rounds.size() / 2
        ? ExitCode.INCONCLUSIVE
        : ExitCode.HELD;
  }

  private void print(AgentGrowth growth) {
    out.printf(
        Locale.ROOT,
        "%s per agent: median %.0f%s in the second third of the rounds, %.0f%s in the last third,"
            + " maximum %.0f%s: %s%n",
        growth.what(),
        growth.second(),
        growth.unit(),
        growth.last(),
        growth.unit(),
        growth.most(),
        growth.unit(),
        growth.isLeak() ? "LEAK" : "no leak");
  }
}
