package dev.ordeal.allure;

import dev.ordeal.checks.Check;
import dev.ordeal.checks.Figure;
import dev.ordeal.checks.Verdict;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.evidence.RunFolder;
import dev.ordeal.pages.run.TimelinePicture;
import dev.ordeal.world.TextFiles;
import io.qameta.allure.AllureLifecycle;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPOutputStream;

/** Attaches the timeline, the verdicts and the files of a run folder to the current test case. */
record Attachments(AllureLifecycle lifecycle, RunFolder folder) {
  /** Larger files are attached as gzip. */
  private static final long LARGE_BYTES = 1 << 20;

  /** Larger files are only named: the report is one page, which a browser has to load whole. */
  private static final long MOST_BYTES = 64 << 20;

  void add(
      Evidence evidence,
      List<Check> promises,
      List<Verdict> verdicts,
      Figure writesOut,
      String repeat)
      throws IOException {
    String picture = TimelinePicture.svg(evidence, promises, writesOut);
    add("timeline", "image/svg+xml", "svg", picture);
    add("verdicts", "text/plain", "txt", AllureText.table(evidence, verdicts));
    add("repeat", "text/plain", "txt", repeat + "\n");
    addFile(
        evidence.run().scenarioFile(),
        folder.path().resolve(evidence.run().scenarioFile()),
        "text/yaml");
    addFiles(folder.path().resolve("environments"), "text/yaml");
    addFile("run.json", folder.description(), "application/json");
    addFile("events.jsonl", folder.events(), "application/x-ndjson");
    addFiles(folder.logs(), "text/plain");
  }

  /**
   * The current page of the run, or else the stored one if there is any. Reviewers open it where
   * something did not hold; for all others the picture does, and saves a third of a megabyte each.
   */
  void addPage(Optional<String> current) throws IOException {
    Path page = folder.path().resolve(RunFolder.PAGE);
    if (current.isPresent()) {
      add(RunFolder.PAGE, "text/html", "html", current.get());
    } else if (Files.isRegularFile(page)) {
      try (InputStream in = Files.newInputStream(page)) {
        lifecycle.addAttachment(RunFolder.PAGE, "text/html", "html", in);
      }
    }
  }

  /** The files below {@code parent}, which may be missing. */
  private void addFiles(Path parent, String type) throws IOException {
    if (!Files.isDirectory(parent)) {
      return;
    }
    for (Path file : TextFiles.below(parent, "")) {
      addFile(folder.path().relativize(file).toString(), file, type);
    }
  }

  private void add(String name, String type, String extension, String text) {
    var bytes = new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
    lifecycle.addAttachment(name, type, extension, bytes);
  }

  /** Does nothing if the file is missing, as after a run that was killed early. */
  private void addFile(String name, Path file, String type) throws IOException {
    if (!Files.isRegularFile(file)) {
      return;
    }
    if (Files.size(file) > MOST_BYTES) {
      add(
          name + " (not attached)",
          "text/plain",
          "txt",
          "The file has %d MiB, too much for a report. It is at %s\n"
              .formatted(Files.size(file) >> 20, file.toAbsolutePath()));
      return;
    }
    String extension = extension(file.getFileName().toString());
    try (InputStream in = Files.newInputStream(file)) {
      if (Files.size(file) <= LARGE_BYTES) {
        lifecycle.addAttachment(name, type, extension, in);
        return;
      }
      var compressed = new ByteArrayOutputStream();
      try (var gzip = new GZIPOutputStream(compressed)) {
        in.transferTo(gzip);
      }
      var bytes = new ByteArrayInputStream(compressed.toByteArray());
      lifecycle.addAttachment(name + ".gz", "application/gzip", extension + ".gz", bytes);
    }
  }

  private static String extension(String file) {
    int dot = file.lastIndexOf('.');
    return dot < 0 ? "txt" : file.substring(dot + 1);
  }
}
