package dev.ordeal.trials;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats calls of Ordeal for a shell in the working directory of this process. */
public final class ShellCommand {
  private static final Pattern PLAIN =
      Pattern.compile("[A-Za-z0-9_@%+:,./-][A-Za-z0-9_@%+=:,./-]*");

  private ShellCommand() {}

  /** {@code ./ordeal run 'my scenario.yaml'} for {@code run} and {@code my scenario.yaml}. */
  public static String of(String... arguments) {
    return Stream.concat(Stream.of(launcher()), Arrays.stream(arguments))
        .map(ShellCommand::quoted)
        .collect(Collectors.joining(" "));
  }

  /** The command that repeats the run of {@code file} on its own environment. */
  public static String ofRun(Path file, Optional<String> agent, boolean simulated, long seed) {
    return ofRun(file, Optional.empty(), agent, Optional.empty(), simulated, seed);
  }

  /**
   * The command that repeats the run of {@code file}.
   *
   * @param environment that of {@code --environment}
   */
  public static String ofRun(
      Path file,
      Optional<String> environment,
      Optional<String> agent,
      Optional<String> store,
      boolean simulated,
      long seed) {
    return of(
        arguments("run", file, environment, agent, store, simulated),
        "--seed",
        Long.toString(seed));
  }

  /** A call with {@code arguments} and then {@code more}. */
  static String of(List<String> arguments, String... more) {
    return of(Stream.concat(arguments.stream(), Stream.of(more)).toArray(String[]::new));
  }

  /** The arguments of a command on a scenario file, up to the options of that command alone. */
  public static List<String> arguments(
      String command,
      Path file,
      Optional<String> environment,
      Optional<String> agent,
      Optional<String> store,
      boolean simulated) {
    List<String> arguments = new ArrayList<>(List.of(command, file.toString()));
    environment.ifPresent(chosen -> arguments.addAll(List.of("--environment", chosen)));
    agent.ifPresent(chosen -> arguments.addAll(List.of(AgentChoice.OPTION, chosen)));
    store.ifPresent(chosen -> arguments.addAll(List.of(StoreChoice.OPTION, chosen)));
    if (simulated) {
      arguments.addAll(List.of("--world", Simulation.WORLD));
    }
    return arguments;
  }

  /** The path of the launcher, relative if the working directory is inside the checkout. */
  private static String launcher() {
    Path home = Path.of(System.getProperty("ordeal.home", "")).toAbsolutePath().normalize();
    Path launcher = home.resolve("ordeal");
    Path here = Path.of("").toAbsolutePath();
    if (here.equals(home) || !Files.isRegularFile(launcher)) {
      return "./ordeal";
    }
    return (here.startsWith(home) ? here.relativize(launcher) : launcher).toString();
  }

  /**
   * Quotes any text as one word for a POSIX shell; control characters need {@code $'...'} as in
   * Bash.
   */
  public static String quoted(String word) {
    if (PLAIN.matcher(word).matches()) {
      return word;
    }
    if (word.chars().noneMatch(Character::isISOControl)) {
      return "'" + word.replace("'", "'\\''") + "'";
    }
    StringBuilder escaped = new StringBuilder("$'");
    word.chars()
        .forEach(letter -> {
          if (Character.isISOControl(letter)) {
            escaped.append("\\u%04x".formatted(letter));
          } else {
            escaped.append(letter == '\'' || letter == '\\' ? "\\" : "").append((char) letter);
          }
        });
    return escaped.append('\'').toString();
  }
}
