package dev.ordeal.cli.commands;

import dev.ordeal.cli.options.EnvironmentSelection;
import dev.ordeal.host.control.ControlRequest;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Plays one step of the scenario language in a running environment. */
@Command(
    name = "fault",
    mixinStandardHelpOptions = true,
    description = {
      "Runs a step of a scenario in the environment that is up.",
      "The exit code is 0 if every fault took effect, and 3 if one did not."
    },
    footer = {
      "",
      "Examples:",
      "  ./ordeal fault 'power-off: leader'",
      "  ./ordeal fault 'cut: { between: leader, and: etcd1, by: silence }' 'for: 10s'",
      "  ./ordeal fault 'start: the-powered-off'"
    })
public final class FaultCommand implements Callable<Integer> {
  @ArgGroup(exclusive = true, multiplicity = "1")
  private Action action = new Action();

  @Mixin private EnvironmentSelection selection = new EnvironmentSelection();

  @Spec private CommandLine.Model.CommandSpec spec;

  /** The options of which exactly one is required. */
  static final class Action {
    @Parameters(
        arity = "1..*",
        paramLabel = "STEP",
        description = "A step as in a scenario file; one argument per line.")
    private @Nullable List<String> step;

    @Option(names = "--heal", description = "Heals all active faults.")
    private boolean heal;

    @Option(names = "--list", description = "Lists the active faults.")
    private boolean list;

    ControlRequest request() {
      if (step != null) {
        return new ControlRequest(ControlRequest.Ask.STEP, String.join("\n", step));
      }
      return ControlRequest.of(list ? ControlRequest.Ask.LIST : ControlRequest.Ask.HEAL);
    }
  }

  @Override
  public Integer call() {
    return selection.ask(action.request(), spec.commandLine());
  }
}
