package dev.ordeal.cli;

import dev.ordeal.cli.options.InputErrors;
import dev.ordeal.environment.WaitReporter;
import dev.ordeal.evidence.UnreadableEvidence;
import dev.ordeal.terminal.EscapingPrinter;
import dev.ordeal.terminal.ExitCode;
import dev.ordeal.terminal.Screen;
import dev.ordeal.terminal.SignalHandler;
import dev.ordeal.terminal.Terminal;
import dev.ordeal.trials.FailureText;
import dev.ordeal.trials.JavaErrors;
import dev.ordeal.trials.OrdealVersion;
import java.io.OutputStreamWriter;
import java.io.PrintStream;
import java.io.Writer;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** The command line. Exit codes are those of {@link ExitCode}. */
@Command(
    name = "ordeal",
    mixinStandardHelpOptions = true,
    versionProvider = Ordeal.Version.class,
    description =
        "Injects faults into a PostgreSQL high-availability environment and judges whether it keeps"
            + " its promises.",
    synopsisSubcommandLabel = "COMMAND",
    commandListHeading = "",
    footerHeading = "%nExamples:%n",
    footer = {
      "  ordeal run primary-loses-power",
      "  ordeal assess patroni.yml haproxy.cfg --rto 30s --rpo 0",
      "  ordeal observe postgresql://app@db.example.com/shop --for 5m"
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:every promise held",
      "1:a promise was broken",
      "2:invalid input; nothing was started",
      "3:inconclusive: insufficient evidence",
      "4:Ordeal itself could not run",
      "130:interrupted by Ctrl-C (143: by SIGTERM) before any promise was broken"
    })
public final class Ordeal {

  /** Runs one command and ends the process with its exit code. */
  public static void main(String[] arguments) {
    // The default format has a second line with the date and the class.
    System.getProperties()
        .putIfAbsent("java.util.logging.SimpleFormatter.format", "ordeal: %5$s%6$s%n");
    int code = ExitCode.COULD_NOT_RUN.number();
    var afterSignal = SignalHandler.expectExitCode();
    try {
      FixedTimeZone.install();
      JavaErrors errors = JavaErrors.ofThisProcess();
      errors.listen();
      int result = call(System.out, System.err, arguments);
      if (errors.first().isPresent()) {
        System.err.println(
            "ordeal: the Java runtime failed, so the output above is not reliable; run the"
                + " command again, and report this error if it recurs:");
        printFailure(System.err, errors.first().get());
      } else {
        code = result;
      }
    } finally {
      afterSignal.complete(ExitCode.of(code));
      // An uncaught error would end Java with 1, the code of a broken promise.
      System.exit(code);
    }
  }

  /**
   * Runs one command within this process; every failure of Ordeal itself is printed and has its own
   * exit code.
   */
  static int call(PrintStream out, PrintStream err, String... arguments) {
    var screen = new Screen(writer(out), writer(err), Terminal.canClearLines(), Terminal::width);
    try (var _ = WaitReporter.start(screen)) {
      boolean coloured = Terminal.ansi().enabled();
      CommandLine ordeal =
          commandLine(name -> Stream.of(arguments).anyMatch(each -> mayCall(each, name)))
              .setOut(new EscapingPrinter(screen.out(), coloured))
              .setErr(new EscapingPrinter(screen.err(), coloured));
      return InputErrors.unknownCommand(ordeal, arguments)
          .map(message -> {
            ordeal.getErr().println(message);
            return ExitCode.BAD_INPUT.number();
          })
          .orElseGet(() -> ordeal.execute(arguments));
    } catch (Throwable failure) {
      // The parser does not catch errors, only exceptions.
      printFailure(err, failure);
      return ExitCode.COULD_NOT_RUN.number();
    }
  }

  /** A file of arguments may name any command, and {@code replay} calls {@code run}. */
  private static boolean mayCall(String argument, String command) {
    return argument.equals(command)
        || argument.startsWith("@")
        || argument.equals("replay")
        || argument.equals("completion");
  }

  private static void printFailure(PrintStream err, Throwable failure) {
    try {
      err.println("ordeal: could not run: " + FailureText.of(failure));
    } catch (Throwable secondFailure) {
      // The message itself may need memory that is not there.
      err.println("ordeal: could not run");
    }
  }

  private static Writer writer(PrintStream to) {
    return new OutputStreamWriter(to, to.charset());
  }

  public static CommandLine commandLine() {
    return commandLine(_ -> true);
  }

  /**
   * Reading the options of all commands takes longer than a short command does.
   *
   * @param mayRun the other commands get only their name and description
   */
  static CommandLine commandLine(Predicate<String> mayRun) {
    var ordeal = new CommandLine(new Ordeal());
    ordeal
        .getHelpSectionMap()
        .put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, CommandGroups::describe);
    for (Class<?> type : CommandGroups.commands()) {
      Command command = Objects.requireNonNull(type.getAnnotation(Command.class));
      CommandSpec listed = CommandSpec.create();
      listed.usageMessage().header(command.header()).description(command.description());
      ordeal.addSubcommand(command.name(), mayRun.test(command.name()) ? type : listed);
    }
    // Every command offers --version, but picocli does not pass the provider on.
    ordeal
        .getSubcommands()
        .values()
        .forEach(command -> command.getCommandSpec().versionProvider(new Version()));
    return ordeal
        .setCaseInsensitiveEnumValuesAllowed(true)
        .setParameterExceptionHandler(InputErrors::report)
        .setExecutionExceptionHandler((failure, commandLine, parsed) -> {
          if (failure instanceof UnreadableEvidence) {
            commandLine.getErr().println(failure.getMessage());
            return ExitCode.BAD_INPUT.number();
          }
          commandLine.getErr().println("ordeal: could not run: " + FailureText.of(failure));
          return ExitCode.COULD_NOT_RUN.number();
        });
  }

  /** What {@code --version} prints. */
  static final class Version implements CommandLine.IVersionProvider {
    @Override
    public String[] getVersion() {
      return new String[] {"ordeal " + OrdealVersion.text()};
    }
  }
}
