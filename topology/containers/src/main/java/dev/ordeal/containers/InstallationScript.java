package dev.ordeal.containers;

import dev.ordeal.containers.configuration.Home;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.Waiting;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Runs one of Ordeal's shell scripts that build a missing image or tool. When it takes long, the
 * report on the wait names the file with its output.
 *
 * @param path absolute, or relative to the installation folder
 */
record InstallationScript(String path) {
  private static final int LAST_LINES = 20;
  private static final int BAD_INPUT = 2;

  /** Whether the installation has the script. */
  boolean exists() {
    return Files.isExecutable(file());
  }

  private Path file() {
    return Home.folder().resolve(path);
  }

  /**
   * Runs the script and waits for its end.
   *
   * @param what the product of the script, for messages
   * @throws UnsupportedProject when it reports that a version is not available
   * @throws EnvironmentFailed when it fails, with the last lines of its output
   */
  void run(String what, List<String> arguments) {
    try {
      Path output = Files.createTempFile("ordeal-", ".log");
      Process process = start(output, arguments, Map.of());
      process.getOutputStream().close();
      try (var waiting = Waiting.begin(what + " to be built")) {
        waiting.detail("this may take some minutes; see the progress in " + output);
        process.waitFor();
      }
      String lastLines = lastLines(output);
      Files.delete(output);
      if (process.exitValue() == BAD_INPUT && lastLines.contains(" is not available ")) {
        throw new UnsupportedProject(lastLines.lines().toList().getLast());
      }
      if (process.exitValue() != 0) {
        throw new EnvironmentFailed(
            "could not build " + what + "; last lines of the output:\n" + lastLines);
      }
    } catch (IOException e) {
      throw new EnvironmentFailed("could not run " + file() + ": " + e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new EnvironmentFailed("interrupted while building " + what, e);
    }
  }

  /**
   * Starts the script.
   *
   * @param output receives all that it prints
   * @param variables added to those of this process
   */
  Process start(Path output, List<String> arguments, Map<String, String> variables)
      throws IOException {
    List<String> command = new ArrayList<>(List.of(file().toString()));
    command.addAll(arguments);
    var builder =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
    builder.environment().putAll(variables);
    // The JDK of this process is new enough, and may be where the script does not look.
    Path java = Path.of(System.getProperty("java.home"));
    if (Files.isExecutable(java.resolve("bin/javac"))) {
      builder.environment().putIfAbsent("JAVA25_HOME", java.toString());
    }
    return builder.start();
  }

  static String lastLines(Path output) throws IOException {
    // Accepts every byte: tools that the script calls may write another encoding.
    List<String> lines =
        Files.readString(output, StandardCharsets.ISO_8859_1).strip().lines().toList();
    return String.join("\n", lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size()));
  }

  static void report(String message) {
    System.err.println("ordeal: " + message);
  }
}
