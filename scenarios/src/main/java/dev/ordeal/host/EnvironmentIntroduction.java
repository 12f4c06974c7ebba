package dev.ordeal.host;

import dev.ordeal.environment.running.Environment;
import dev.ordeal.trials.ShellCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The text shown when an environment is up: versions, addresses and commands. */
public final class EnvironmentIntroduction {
  /** Versions that only describe images. */
  private static final Pattern HIDDEN_VERSIONS = Pattern.compile("image .*|debian|nftables");

  private EnvironmentIntroduction() {}

  /**
   * @param beginning the first sentence
   * @param name the name of the environment for other commands
   */
  public static List<String> of(String beginning, String name, Environment environment) {
    List<String> lines = new ArrayList<>();
    String versions =
        environment.versions().entrySet().stream()
            .filter(version -> !HIDDEN_VERSIONS.matcher(version.getKey()).matches())
            .map(version -> version.getKey() + " " + version.getValue())
            .collect(Collectors.joining(", "));
    lines.add(beginning + (versions.isEmpty() ? "" : " It runs " + versions + "."));
    lines.add("");
    lines.addAll(AccessText.of(environment));
    lines.add("");
    lines.add(
        "Fault: "
            + ShellCommand.of("fault", "power-off: leader")
            + "; --list shows active faults, --heal heals them");
    lines.add(
        "End:   Ctrl-C, or "
            + ShellCommand.of("down")
            + "; if several environments are up, add --of "
            + name);
    lines.add("");
    return lines;
  }
}
