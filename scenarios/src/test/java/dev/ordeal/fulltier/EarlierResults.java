package dev.ordeal.fulltier;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.fulltier.JobResults.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The results of other commits with the same seed, which stand where no change affects them. */
final class EarlierResults {
  private final JobResults results;
  private final JobInputs inputs;
  private final Map<JobResults, List<String>> changesSince = new HashMap<>();

  /**
   * @param results those of the checked-out commit; the others are beside them
   */
  EarlierResults(Path home, JobResults results, long seed)
      throws IOException, InterruptedException {
    this.results = results;
    inputs =
        new JobInputs(
            home,
            git(home, "ls-files", "-z").orElseThrow(() -> new IOException("git ls-files failed")));
    Path all = Files.createDirectories(results.folder().resolveSibling(""));
    try (var folders = Files.newDirectoryStream(all, "[0-9a-f]*-" + seed)) {
      for (Path folder : folders) {
        String commit = folder.getFileName().toString().replaceFirst("-.*", "");
        // A commit that git no longer has cannot be compared.
        git(home, "diff", "--name-only", "--no-renames", "-z", commit, "HEAD", "--")
            .ifPresent(changes -> changesSince.put(new JobResults(folder), changes));
      }
    }
  }

  /** Keeps the pass of each open job, unless it has also failed with the same inputs. */
  void keep(List<String> jobs) throws IOException {
    for (String job : jobs) {
      List<JobResults.Entry> found = new ArrayList<>();
      boolean isSound = true;
      for (var earlier : changesSince.entrySet()) {
        Optional<JobResults.Entry> entry = earlier.getKey().read(job);
        if (entry.isPresent()
            && earlier.getValue().stream().noneMatch(file -> inputs.affects(file, job))) {
          found.add(entry.get());
          isSound &= entry.get().status().hasPassed() && !earlier.getKey().hasFailedShard();
        }
      }
      if (isSound && !found.isEmpty() && results.read(job).isEmpty()) {
        JobResults.Entry passed = found.getFirst();
        results.write(job, new JobResults.Entry(Status.KEPT, passed.seconds(), passed.detail()));
      }
    }
  }

  /** The file names that git prints; empty if it fails. */
  private static Optional<List<String>> git(Path home, String... arguments)
      throws IOException, InterruptedException {
    Process git =
        new ProcessBuilder(Stream.concat(Stream.of("git"), Stream.of(arguments)).toList())
            .directory(home.toFile())
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    String printed = new String(git.getInputStream().readAllBytes(), UTF_8);
    return git.waitFor() == 0
        ? Optional.of(Stream.of(printed.split("\0")).filter(name -> !name.isEmpty()).toList())
        : Optional.empty();
  }
}
