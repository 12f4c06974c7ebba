package dev.ordeal.cli.commands;

import dev.ordeal.cli.options.EnvironmentSelection;
import dev.ordeal.host.control.ControlRequest;
import dev.ordeal.terminal.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Ends a running environment. */
@Command(name = "down", description = "Heals all faults and removes the running environment.")
public final class DownCommand extends Subcommand {
  @Option(
      names = "--take-spare",
      description =
          "Switches to the spare environment prepared by `up --spare`, and prepares a new spare.")
  private boolean takeSpare;

  @Mixin private EnvironmentSelection selection = new EnvironmentSelection();

  @Override
  ExitCode run() {
    return selection.send(
        ControlRequest.of(takeSpare ? ControlRequest.Kind.TAKE_SPARE : ControlRequest.Kind.END),
        spec.commandLine());
  }
}
