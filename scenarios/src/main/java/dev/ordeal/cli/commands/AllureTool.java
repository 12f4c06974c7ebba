package dev.ordeal.cli.commands;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Allure 3, as a program of this machine.
 *
 * @param command the words that call it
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
    if (answer("allure", "--version").filter(version -> version.startsWith("3.")).isPresent()) {
      return Optional.of(new AllureTool(List.of("allure")));
    }
    return answer("npx", "--version").map(_ -> new AllureTool(List.of("npx", "--yes", PACKAGE)));
  }

  /** What users wait for while {@link #generate} runs. */
  String progress() {
    return command.contains(PACKAGE)
        ? "Making the report with "
            + PACKAGE
            + ". The first time npm downloads it, which can take minutes."
        : "Making the report with Allure.";
  }

  /** What the program prints; empty if it cannot be started or fails. */
  private static Optional<String> answer(String... words) {
    try {
      Process process =
          new ProcessBuilder(words).redirectError(ProcessBuilder.Redirect.DISCARD).start();
      process.getOutputStream().close();
      String answer =
          new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
      return process.waitFor() == 0 ? Optional.of(answer) : Optional.empty();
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
   * @throws IOException with Allure's words, when it fails
   */
  Path generate(List<Path> results, Path configuration, Path work) throws IOException {
    Path report = work.resolve("report");
    List<String> words = new ArrayList<>(command);
    words.addAll(List.of("generate", "--config", configuration.toString()));
    words.addAll(List.of("--output", report.toString()));
    results.stream().map(folder -> folder.toAbsolutePath().toString()).forEach(words::add);
    Path log = work.resolve("allure.log");
    Process process =
        new ProcessBuilder(words)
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
