package dev.ordeal.language;

import dev.ordeal.environment.Command;
import dev.ordeal.yaml.Field;
import dev.ordeal.yaml.Form;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.Scalars;
import dev.ordeal.yaml.Shape;
import dev.ordeal.yaml.Shapes;
import java.time.Duration;
import java.util.List;

/** The syntax of the steps {@code sql} and {@code exec} in a scenario file. */
final class CommandSyntax {
  private static final Shape<List<String>> PARTS =
      Shapes.oneOrMore("commands", Scalars.TEXT)
          .that(parts -> !parts.isEmpty(), "there is nothing to run", "add a command");
  private static final Field<Target> ON =
      Field.required("on", TargetSyntax.TARGET, "The members, one after the other.");
  private static final Field<List<String>> RUN =
      Field.required("run", PARTS, "The command, or a list of them.");
  private static final Field<List<String>> UNDO =
      Field.optional("undo", PARTS, "What to run when it is healed.");
  private static final Field<Duration> LIMIT =
      Field.optional("limit", Scalars.DURATION, "The time after which it is stopped.");
  private static final Field<String> RESULT =
      Field.optional("result", Scalars.TEXT, "The expected output.");
  private static final Field<Integer> STATUS =
      Field.optional(
          "status", Scalars.count(0, 255), "The expected exit status; 1 for an SQL error.");
  private static final Field<Boolean> FAULT =
      Field.optional("fault", Scalars.SWITCH, "Whether it counts as a fault.");
  private static final Field<String> DATABASE =
      Field.optional("database", Scalars.TEXT, "The database (default: that of the workload).");
  private static final Field<String> USER =
      Field.optional("user", Scalars.TEXT, "The user (default: that of the container).");

  static final Shape<StepAction> SQL = shape("`sql`", Command.Language.SQL, DATABASE);
  static final Shape<StepAction> EXEC = shape("`exec`", Command.Language.SHELL, USER);

  private CommandSyntax() {}

  private static Shape<StepAction> shape(
      String what, Command.Language language, Field<String> own) {
    return Form.of(what, ON, RUN, UNDO, LIMIT, RESULT, STATUS, FAULT, own)
        .map(values -> {
          var command =
              new Command(language, values.need(RUN), values.get(DATABASE), values.get(USER));
          return new StepAction.RunCommand(
              values.need(ON),
              command,
              values.get(UNDO).map(command::with),
              values.get(LIMIT),
              values.get(RESULT).map(String::strip),
              values.get(STATUS, 0),
              values.get(FAULT, false),
              Duration.ZERO);
        });
  }

  /** Checks the keys of the command against those of its step. */
  static void check(
      StepAction.RunCommand command, Step step, WrittenStep written, Problems problems) {
    boolean repeats = !command.within().isZero();
    if (step.inBackground() && (command.result().isPresent() || command.status() != 0 || repeats)) {
      problems.add(
          written.key("background"),
          "no step waits for the result of a command in the background",
          "remove `result`, `status` and `within`, or `background`");
    }
    if (command.isFault() && repeats) {
      problems.add(written.key("within"), "a fault is not repeated", "remove `within` or `fault`");
    }
  }
}
