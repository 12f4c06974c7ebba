package dev.ordeal.cli.options;

import dev.ordeal.host.control.ControlClient;
import dev.ordeal.host.control.ControlRequest;
import dev.ordeal.host.control.ControlSocketFolder;
import dev.ordeal.terminal.ExitCode;
import dev.ordeal.trials.ShellCommand;
import dev.ordeal.yaml.Suggestion;
import java.util.List;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/** Selects one of the running environments and sends it a request. */
public final class EnvironmentSelection {
  @Option(
      names = "--of",
      paramLabel = "NAME",
      description = "Name of the environment, if several are up.")
  private @Nullable String requested;

  /** Sends the request and prints the answer, or one line why no environment was selected. */
  public ExitCode send(ControlRequest request, CommandLine commandLine) {
    ControlSocketFolder folder = ControlSocketFolder.userDefault();
    List<String> up = folder.names();
    String name = requested == null && up.size() == 1 ? up.getFirst() : requested;
    if (name == null || !up.contains(name)) {
      commandLine.getErr().println("ordeal: " + selectionError(up));
      return ExitCode.BAD_INPUT;
    }
    OptionalInt code =
        new ControlClient(folder, name).send(request, commandLine.getOut(), commandLine.getErr());
    if (code.isEmpty()) {
      commandLine
          .getErr()
          .println(
              "ordeal: " + name + " exited without replying; see the output of its `ordeal up`");
    }
    return ExitCode.of(code.orElse(ExitCode.COULD_NOT_RUN.number()));
  }

  private String selectionError(List<String> up) {
    if (up.isEmpty()) {
      return "no environment is up; start one with " + ShellCommand.of("up", "three-nodes");
    }
    if (requested == null) {
      return up.size() + " environments are up; choose one with --of " + String.join(", --of ", up);
    }
    return "no environment `" + requested + "` is up; " + Suggestion.hint(requested, up);
  }
}
