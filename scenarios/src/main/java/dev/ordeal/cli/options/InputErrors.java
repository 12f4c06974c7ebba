package dev.ordeal.cli.options;

import dev.ordeal.evidence.SecretMask;
import dev.ordeal.terminal.ExitCode;
import dev.ordeal.terminal.TerminalText;
import dev.ordeal.trials.ShellCommand;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.Suggestion;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Reports invalid arguments in one line, with a hint where to read more. */
public final class InputErrors {
  private static final String HELP = "help";

  private InputErrors() {}

  /**
   * The message for an unknown command. Checked here since the parser ignores it if help is
   * requested.
   */
  public static Optional<String> unknownCommand(CommandLine ordeal, String... arguments) {
    return Arrays.stream(arguments)
        .filter(argument -> !ordeal.getCommandSpec().optionsMap().containsKey(argument))
        .dropWhile(HELP::equals)
        .findFirst()
        .filter(argument -> !argument.startsWith("-") && !argument.startsWith("@"))
        .filter(argument -> !ordeal.getSubcommands().containsKey(argument))
        .map(argument ->
            "ordeal: there is no command `%s`; %s"
                .formatted(
                    TerminalText.line(argument),
                    Suggestion.hint(argument, ordeal.getSubcommands().keySet())));
  }

  /** Adds an error unless the value of {@code option} is at least 1. */
  public static void checkPositive(String option, long value, List<String> errors) {
    if (value < 1) {
      errors.add(option + ": expected a positive number, not `" + value + "`");
    }
  }

  public static String invalidTime(String option, String time) {
    return option
        + ": invalid duration `"
        + time
        + "`; use a number with a unit, such as 90s or 10m";
  }

  public static String invalidShard(String shard) {
    return "--shard: invalid shard `" + shard + "`; use I/N with I from 1 to N, such as 2/4";
  }

  /** Prints the error, with the full usage only if there were no arguments. */
  public static int report(ParameterException errors, String... arguments) {
    CommandLine command = errors.getCommandLine();
    if (arguments.length == 0) {
      command.getErr().println(errors.getMessage());
      command.usage(command.getErr());
    } else {
      String name = command.getCommandSpec().qualifiedName();
      String help =
          ShellCommand.of((name + " --help").substring("ordeal ".length()).split(" ", -1));
      command.getErr().println(name + ": " + describe(errors, command) + "; see " + help);
    }
    return ExitCode.BAD_INPUT.number();
  }

  private static String describe(ParameterException errors, CommandLine command) {
    if (errors instanceof UnmatchedArgumentException unmatched) {
      // It may be a URL or a part of a connection string.
      String argument =
          unmatched
              .getUnmatched()
              .getFirst()
              .replaceAll("(?is)(://[^:/]*:).*(?=@)|(password\\s*=).*", "$1$2" + SecretMask.HIDDEN);
      return argument.startsWith("-")
          ? "there is no option `%s`; %s"
              .formatted(
                  TerminalText.line(argument),
                  Suggestion.hint(argument.replaceFirst("=.*", ""), names(command)))
          : "unexpected argument `" + TerminalText.line(argument) + "`";
    }
    String message = TerminalText.line(String.valueOf(errors.getMessage()));
    return message
        .replaceFirst("^Error: ", "")
        .replaceFirst("positional parameter at index \\S+ \\((\\w+)\\)", "$1")
        .replaceFirst("is not an? (int|long)$", "is not a whole number");
  }

  private static Collection<String> names(CommandLine command) {
    List<String> names = new ArrayList<>();
    command.getCommandSpec().options().stream()
        .filter(option -> !option.hidden())
        .forEach(option -> names.add(option.longestName()));
    return names;
  }

  /** Adds a line for each problem; without line and column if it is in an option's value. */
  public static void addAll(Problems problems, List<String> errors) {
    problems.inOrder().stream()
        .map(problem -> problem.toString().replaceFirst("^(--[a-z]+):\\d+:\\d+:", "$1:"))
        .distinct()
        .forEach(errors::add);
  }
}
