package dev.ordeal.cli.commands;

import dev.ordeal.cli.options.EnvironmentSelection;
import dev.ordeal.host.control.ControlRequest;
import dev.ordeal.terminal.ExitCode;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs one step of the scenario language in a running environment. */
@Command(
    name = "fault",
    description = {
      "Injects a fault or runs another scenario step in the running environment.",
      "The exit code is 0 if every fault took effect, and 3 if one did not."
    },
    footer = {
      "",
      "Examples:",
      "  ./ordeal fault 'power-off: leader'",
      "  ./ordeal fault 'cut: { between: leader, and: etcd1, by: silence }' 'for: 10s'",
      "  ./ordeal fault 'start: the-powered-off'"
    })
public final class FaultCommand extends Subcommand {
  @ArgGroup(exclusive = true, multiplicity = "1")
  private Action action = new Action();

  @Mixin private EnvironmentSelection selection = new EnvironmentSelection();

  /** The options of which exactly one is required. */
  static final class Action {
    @Parameters(
        arity = "1..*",
        paramLabel = "STEP",
        description = "A step as written in a scenario file; each argument is one line.")
    private @Nullable List<String> step;

    @Option(names = "--heal", description = "Heals all active faults.")
    private boolean heal;

    @Option(names = "--list", description = "Lists the active faults.")
    private boolean list;

    ControlRequest request() {
      if (step != null) {
        return new ControlRequest(ControlRequest.Kind.STEP, String.join("\n", step));
      }
      return ControlRequest.of(list ? ControlRequest.Kind.LIST : ControlRequest.Kind.HEAL);
    }
  }

  @Override
  ExitCode run() {
    return selection.send(action.request(), spec.commandLine());
  }
}
