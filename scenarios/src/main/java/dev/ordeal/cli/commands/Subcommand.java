package dev.ordeal.cli.commands;

import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.plan.Drafts;
import dev.ordeal.terminal.ExitCode;
import dev.ordeal.terminal.TerminalText;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** The base of all commands: their output streams and the reporting of invalid input. */
@Command(mixinStandardHelpOptions = true)
abstract class Subcommand implements Callable<Integer> {
  /** One line for each mistake in the input, so that users see all of them at once. */
  final List<String> errors = new ArrayList<>();

  /** Each draft is observed once per command. */
  final Drafts drafts = new Drafts();

  @Spec CommandSpec spec;

  abstract ExitCode run() throws IOException;

  /** Whether the environments that it reads are started in containers. */
  boolean startsContainers() {
    return false;
  }

  @Override
  public final Integer call() throws IOException {
    try {
      return (startsContainers() ? drafts.observing(Surveys.ofDrafts(err()), this::run) : run())
          .number();
    } catch (UnsupportedProject e) {
      err().println(TerminalText.note(String.valueOf(e.getMessage())));
      return ExitCode.BAD_INPUT.number();
    } catch (InvalidInput e) {
      errors.forEach(err()::println);
      return ExitCode.BAD_INPUT.number();
    }
  }

  final PrintWriter out() {
    return spec.commandLine().getOut();
  }

  final PrintWriter err() {
    return spec.commandLine().getErr();
  }

  /** Ends the command with {@link ExitCode#BAD_INPUT} if there are any {@link #errors}. */
  final void requireValidInput() {
    if (!errors.isEmpty()) {
      throw invalidInput();
    }
  }

  /** The exception that ends the command with the {@link #errors} so far and these. */
  final RuntimeException invalidInput(String... more) {
    errors.addAll(List.of(more));
    return new InvalidInput();
  }

  private static final class InvalidInput extends RuntimeException {
    private static final long serialVersionUID = 1;
  }
}
