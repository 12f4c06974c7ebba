package dev.ordeal.cli.commands;

import dev.ordeal.adopt.Adoption;
import dev.ordeal.cli.options.Seeds;
import dev.ordeal.environment.plan.Drafts;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.terminal.SignalHandler;
import dev.ordeal.terminal.TerminalText;
import dev.ordeal.trials.JavaErrors;
import dev.ordeal.trials.ProjectSurvey;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Starts a copy of a Compose project to discover its cluster, and prints what was found. */
final class Surveys {
  private Surveys() {}

  /** The environment file that replaces a draft. */
  static Adoption observe(Path file, String text, EnvironmentPlan draft) {
    var survey =
        new ProjectSurvey(file, text, draft, JavaErrors.ofThisProcess().world(Seeds.random()));
    try (var _ = SignalHandler.removing(survey::close);
        survey) {
      return survey.observe();
    }
  }

  /** Observes the drafts that a command is going to start, and says so on {@code out}. */
  static Drafts.Observer ofDrafts(PrintWriter out) {
    return (file, text, draft) -> {
      out.println(
          TerminalText.note(
              file
                  + " is a draft, so a copy of the project is observed first; `ordeal adopt"
                  + " --start` saves the result"));
      out.flush();
      Adoption observed = observe(file, text, draft);
      print(observed.summary(), out);
      out.println();
      out.flush();
      return Optional.of(observed.text());
    };
  }

  static void print(List<Adoption.Line> lines, PrintWriter out) {
    lines.forEach(
        line -> out.println(new Adoption.Line(line.subject(), TerminalText.note(line.text()))));
  }
}
