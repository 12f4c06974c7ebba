package dev.ordeal.cli.commands;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The Allure 3 command-line tool.
 *
 * @param command the command line that starts it
 */
record AllureTool(List<String> command) {
  /** The version for machines without Allure 3. */
  static final String PACKAGE = "allure@3.18.0";

  AllureTool {
    command = List.copyOf(command);
  }

  /**
   * The installed Allure 3, or else one that npm fetches. Allure 2 has the same name and other
   * options. Empty if there is neither.
   */
  static Optional<AllureTool> find() {
    if (output("allure", "--version").filter(version -> version.startsWith("3.")).isPresent()) {
      return Optional.of(new AllureTool(List.of("allure")));
    }
    return output("npx", "--version").map(_ -> new AllureTool(List.of("npx", "--yes", PACKAGE)));
  }

  /** The progress message to print before {@link #generate}. */
  String progress() {
    return command.contains(PACKAGE)
        ? "Generating the report with "
            + PACKAGE
            + ". On first use npm downloads it, which can take several minutes."
        : "Generating the report with Allure.";
  }

  /** What the program prints; empty if it cannot be started or fails. */
  private static Optional<String> output(String... arguments) {
    try {
      Process process =
          new ProcessBuilder(arguments).redirectError(ProcessBuilder.Redirect.DISCARD).start();
      process.getOutputStream().close();
      String output =
          new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
      return process.waitFor() == 0 ? Optional.of(output) : Optional.empty();
    } catch (IOException missing) {
      return Optional.empty();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }

  /**
   * Makes a report.
   *
   * @param work a folder for Allure's output, which becomes its working directory
   * @return the page
   * @throws IOException with Allure's output, when it fails
   */
  Path generate(List<Path> results, Path configuration, Path work) throws IOException {
    Path report = work.resolve("report");
    List<String> arguments = new ArrayList<>(command);
    arguments.addAll(List.of("generate", "--config", configuration.toString()));
    arguments.addAll(List.of("--output", report.toString()));
    results.stream().map(folder -> folder.toAbsolutePath().toString()).forEach(arguments::add);
    Path log = work.resolve("allure.log");
    Process process =
        new ProcessBuilder(arguments)
            .directory(work.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    process.getOutputStream().close();
    try {
      process.waitFor();
    } catch (InterruptedException e) {
      process.destroy();
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
    Path page = report.resolve("index.html");
    if (process.exitValue() != 0 || !Files.isRegularFile(page)) {
      throw new IOException(
          "Allure failed with exit code %d: %s"
              .formatted(process.exitValue(), Files.readString(log).strip()));
    }
    return page;
  }
}
