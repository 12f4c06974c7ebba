package dev.ordeal.cli;

import dev.ordeal.cli.commands.AdoptCommand;
import dev.ordeal.cli.commands.AssessCommand;
import dev.ordeal.cli.commands.CalibrateCommand;
import dev.ordeal.cli.commands.CertifyCommand;
import dev.ordeal.cli.commands.CompareCommand;
import dev.ordeal.cli.commands.DoctorCommand;
import dev.ordeal.cli.commands.DownCommand;
import dev.ordeal.cli.commands.ExploreCommand;
import dev.ordeal.cli.commands.FaultCommand;
import dev.ordeal.cli.commands.JudgeCommand;
import dev.ordeal.cli.commands.ListCommand;
import dev.ordeal.cli.commands.MergeCommand;
import dev.ordeal.cli.commands.ObserveCommand;
import dev.ordeal.cli.commands.ReplayCommand;
import dev.ordeal.cli.commands.ReportCommand;
import dev.ordeal.cli.commands.RunCommand;
import dev.ordeal.cli.commands.SchemaCommand;
import dev.ordeal.cli.commands.ShowCommand;
import dev.ordeal.cli.commands.SoakCommand;
import dev.ordeal.cli.commands.TrialsCommand;
import dev.ordeal.cli.commands.UndoCommand;
import dev.ordeal.cli.commands.UpCommand;
import dev.ordeal.cli.commands.ValidateCommand;
import dev.ordeal.cli.commands.VerifyCommand;
import dev.ordeal.cli.options.InputErrors;
import dev.ordeal.environment.WaitReporter;
import dev.ordeal.evidence.UnreadableEvidence;
import dev.ordeal.terminal.EscapingPrinter;
import dev.ordeal.terminal.ExitCode;
import dev.ordeal.terminal.Screen;
import dev.ordeal.terminal.Terminal;
import dev.ordeal.trials.JavaErrors;
import java.io.OutputStreamWriter;
import java.io.PrintStream;
import java.io.Writer;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;

/** The command line. Exit codes are those of {@link ExitCode}. */
@Command(
    name = "ordeal",
    mixinStandardHelpOptions = true,
    versionProvider = Ordeal.Version.class,
    description =
        "Injects faults into a PostgreSQL high-availability environment and judges whether it keeps"
            + " its promises.",
    synopsisSubcommandLabel = "COMMAND",
    exitCodeListHeading = "Exit codes:%n",
    exitCodeList = {
      "0:every promise held",
      "1:a promise was broken",
      "2:invalid input; nothing was started",
      "3:inconclusive: insufficient evidence",
      "4:Ordeal itself could not run",
      "130:interrupted by Ctrl-C (143: by SIGTERM); the environment was removed, the evidence kept"
    })
public final class Ordeal {
  private static final List<Class<?>> COMMANDS =
      List.of(
          CommandLine.HelpCommand.class,
          RunCommand.class,
          TrialsCommand.class,
          CompareCommand.class,
          CertifyCommand.class,
          ExploreCommand.class,
          ReplayCommand.class,
          MergeCommand.class,
          SoakCommand.class,
          CalibrateCommand.class,
          AssessCommand.class,
          ObserveCommand.class,
          UndoCommand.class,
          AdoptCommand.class,
          UpCommand.class,
          FaultCommand.class,
          DownCommand.class,
          JudgeCommand.class,
          ReportCommand.class,
          ShowCommand.class,
          VerifyCommand.class,
          DoctorCommand.class,
          ValidateCommand.class,
          ListCommand.class,
          SchemaCommand.class);

  /** Runs one command and ends the process with its exit code. */
  public static void main(String[] arguments) {
    // The default format has a second line with the date and the class.
    System.getProperties()
        .putIfAbsent("java.util.logging.SimpleFormatter.format", "ordeal: %5$s%6$s%n");
    int code = ExitCode.COULD_NOT_RUN.number();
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
    return argument.equals(command) || argument.startsWith("@") || argument.equals("replay");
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
  private static CommandLine commandLine(Predicate<String> mayRun) {
    var ordeal = new CommandLine(new Ordeal());
    for (Class<?> type : COMMANDS) {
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
      String version = Ordeal.class.getPackage().getImplementationVersion();
      return new String[] {"ordeal " + (version == null ? "(built from source)" : version)};
    }
  }
}
