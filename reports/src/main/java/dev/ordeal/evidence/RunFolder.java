package dev.ordeal.evidence;

import dev.ordeal.world.AtomicFile;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.LineNumberReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The folder of a run: {@code run.json} describes the run, {@code events.jsonl} has its events.
 * There are also copies of the scenario and environment files, {@code logs/}, and after the end of
 * the run {@code SHA256SUMS}.
 */
public record RunFolder(Path path) {
  /** How the run was judged at its end; older runs have none. */
  public static final String VERDICT = "verdict.json";

  /** The HTML page of the run; generated from the evidence, and not part of it. */
  public static final String PAGE = "page.html";

  public Path events() {
    return path.resolve("events.jsonl");
  }

  public Path description() {
    return path.resolve("run.json");
  }

  /** The folder of the components' logs. */
  public Path logs() {
    return path.resolve("logs");
  }

  /**
   * Reads the run. An incomplete last line, which a killed process may leave, is ignored, and the
   * run then counts as aborted.
   *
   * @throws UnreadableEvidence with the position, when it is not a run folder, damaged, or of a
   *     newer version
   */
  public Evidence read() {
    if (!Files.isRegularFile(description())) {
      throw new UnreadableEvidence(
          path + ":1:1: not a run folder: it has no run.json; specify the folder of one run");
    }
    return reading(
        path,
        () -> {
          RunDescription run = EventCodec.run(description());
          var packed = new PackedEvents();
          if (Files.exists(events())) {
            readEvents(run, packed);
          }
          return new Evidence(run, packed, RunLogs.in(this, run));
        });
  }

  /**
   * A message for each evidence file that was changed after the run; empty if the run has no
   * checksums.
   */
  public List<String> changes() {
    List<Path> files = new ArrayList<>(List.of(description(), events()));
    Path verdict = path.resolve(VERDICT);
    if (Files.exists(verdict)) {
      files.add(verdict);
    }
    return reading(path, () -> Checksums.changed(path, files));
  }

  /** As {@link #changes}, for all files of the run: logs and copies too. */
  public List<String> changesOfAllFiles() {
    return reading(path, () -> Checksums.changed(path, Checksums.files(path)));
  }

  /** Writes the checksums of all files, which a killed run lacks. */
  public void seal() {
    try {
      Checksums.write(path);
    } catch (IOException error) {
      throw new UncheckedIOException("could not write the checksums in " + path, error);
    }
  }

  /** Writes a file about the finished run, with its checksum. */
  public void add(String name, String text) {
    Path file = path.resolve(name);
    try {
      AtomicFile.save(file, text);
      Checksums.add(path, file);
    } catch (IOException error) {
      throw new UncheckedIOException("could not write " + file, error);
    }
  }

  /**
   * The hash of {@code SHA256SUMS}, which covers all files of the run; empty if the run was killed.
   */
  public Optional<String> sha256() {
    Path sums = path.resolve(Checksums.FILE);
    return Files.isRegularFile(sums)
        ? Optional.of(reading(sums, () -> Sha256.of(sums)))
        : Optional.empty();
  }

  private interface Read<T> {
    T get() throws IOException;
  }

  private static <T> T reading(Path file, Read<T> read) {
    try {
      return read.get();
    } catch (IOException error) {
      throw new UncheckedIOException("could not read " + file, error);
    }
  }

  private void readEvents(RunDescription run, PackedEvents packed) throws IOException {
    boolean isCut = !endsWithLine();
    long lastNs = 0;
    try (var lines =
        new LineNumberReader(
            new InputStreamReader(Files.newInputStream(events()), StandardCharsets.UTF_8))) {
      String line = lines.readLine();
      while (line != null) {
        int number = lines.getLineNumber();
        String next = lines.readLine();
        try {
          Event event =
              next == null && isCut
                  ? new Event.RunEnded(
                      lastNs, false, "line " + number + " of events.jsonl is incomplete")
                  : OlderEvents.upgraded(EventCodec.event(line), run);
          packed.add(event);
          lastNs = event.atNs();
        } catch (UnreadableEvidence error) {
          throw new UnreadableEvidence(
              events() + ":" + number + ":1: " + error.getMessage(), error);
        }
        line = next;
      }
    }
  }

  private boolean endsWithLine() throws IOException {
    try (var file = Files.newInputStream(events())) {
      file.skipNBytes(Math.max(0, Files.size(events()) - 1));
      return file.read() == '\n';
    }
  }
}
