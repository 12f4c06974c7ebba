package dev.ordeal.fulltier;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;

/** A folder with one file for each finished job. Copying such folders together merges them. */
record JobResults(Path folder) {
  /** The system property that tells the tests where to report. */
  static final String PROPERTY = "ordeal.job-results";

  enum Status {
    PASSED,
    FAILED,
    /** None of its tests ran to the end. */
    SKIPPED,
    /** It passed at another commit, and no change since can affect it. */
    KEPT;

    boolean hasPassed() {
      return this == PASSED || this == KEPT;
    }
  }

  record Entry(Status status, long seconds, String detail) {}

  Optional<Entry> read(String job) throws IOException {
    try {
      String[] lines = Files.readString(file(job)).split("\n", 3);
      return Optional.of(new Entry(Status.valueOf(lines[0]), Long.parseLong(lines[1]), lines[2]));
    } catch (NoSuchFileException unfinished) {
      return Optional.empty();
    } catch (IllegalArgumentException | IndexOutOfBoundsException damaged) {
      throw new IOException(file(job) + " is damaged; delete it to run that job again", damaged);
    }
  }

  void write(String job, Entry entry) {
    try {
      Path partial = Files.createDirectories(folder).resolve(file(job).getFileName() + ".partial");
      Files.writeString(partial, entry.status() + "\n" + entry.seconds() + "\n" + entry.detail());
      Files.move(partial, file(job), StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Whether a shard has failed outside its jobs, which any of them may have caused. */
  boolean hasFailedShard() throws IOException {
    try (var files = Files.newDirectoryStream(folder, "shard+*.txt")) {
      return files.iterator().hasNext();
    }
  }

  void delete(String job) throws IOException {
    Files.deleteIfExists(file(job));
  }

  private Path file(String job) {
    return folder.resolve(URLEncoder.encode(job, UTF_8) + ".txt");
  }
}
