package dev.ordeal.cli.commands;

import dev.ordeal.cli.options.EnvironmentSelection;
import dev.ordeal.host.control.ControlRequest;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Ends a running environment. */
@Command(
    name = "down",
    mixinStandardHelpOptions = true,
    description = "Heals all faults and removes the environment that is up.")
public final class DownCommand implements Callable<Integer> {
  @Option(
      names = "--take-spare",
      description =
          "Continues with the spare environment of `up --spare`, and prepares the next one.")
  private boolean takeSpare;

  @Mixin private EnvironmentSelection selection = new EnvironmentSelection();

  @Spec private CommandLine.Model.CommandSpec spec;

  @Override
  public Integer call() {
    return selection.ask(
        ControlRequest.of(takeSpare ? ControlRequest.Ask.TAKE_SPARE : ControlRequest.Ask.END),
        spec.commandLine());
  }
}
