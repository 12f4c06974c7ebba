package dev.ordeal.allure;

import dev.ordeal.world.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import tools.jackson.databind.json.JsonMapper;

/**
 * Writes the files that a folder of Allure results has once for all runs. Versions and the machine
 * are not among them: they differ between runs, and each result has its {@code run.json}.
 */
final class ResultsFolder {
  private ResultsFolder() {}

  /** Writes the files that do not exist yet. */
  static void prepare(Path folder) throws IOException {
    Files.createDirectories(folder);
    writeIfAbsent(folder.resolve("categories.json"), json(Categories.all()));
    writeIfAbsent(
        folder.resolve(ReportConfiguration.FILE),
        ReportConfiguration.text(Path.of("allure-history.jsonl")));
    Optional<String> executor = ReportConfiguration.executor(System.getenv());
    if (executor.isPresent()) {
      writeIfAbsent(folder.resolve("executor.json"), executor.get());
    }
  }

  private static void writeIfAbsent(Path file, String text) throws IOException {
    if (!Files.exists(file)) {
      AtomicFile.write(file, text);
    }
  }

  /** The text of one of Allure's JSON files. */
  static String json(Object value) {
    return JsonMapper.shared().writerWithDefaultPrettyPrinter().writeValueAsString(value) + "\n";
  }
}
