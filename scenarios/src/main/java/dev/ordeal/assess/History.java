package dev.ordeal.assess;

import dev.ordeal.evidence.UnreadableEvidence;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Finds the earlier assessments of a cluster, which lie beside the folder of a new one. */
final class History {
  private static final int MOST = 10;

  private History() {}

  /** A folder that cannot be read is left out, since it may belong to a newer release. */
  static List<Assessment.Earlier> of(String cluster, Path folder) throws IOException {
    List<Assessment.Earlier> found = new ArrayList<>();
    try (var siblings =
        Files.newDirectoryStream(folder.toAbsolutePath().resolveSibling(""), "assess-*")) {
      for (Path sibling : siblings) {
        read(sibling)
            .filter(Assessment::finished)
            .ifPresent(earlier ->
                earlier
                    .series()
                    .filter(series -> series.cluster().equals(cluster))
                    .ifPresent(series ->
                        found.add(
                            new Assessment.Earlier(
                                series.date(),
                                "../" + sibling.getFileName(),
                                earlier.outcome(),
                                new AssessmentSummary(earlier).worstOutage(),
                                new AssessmentSummary(earlier).headline()))));
      }
    }
    found.sort(
        Comparator.comparing(Assessment.Earlier::date).thenComparing(Assessment.Earlier::folder));
    return List.copyOf(found.subList(Math.max(0, found.size() - MOST), found.size()));
  }

  private static Optional<Assessment> read(Path folder) {
    try {
      return Optional.of(folder.resolve(Assessment.FILE))
          .filter(Files::isReadable)
          .map(Assessment::read);
    } catch (UnreadableEvidence e) {
      return Optional.empty();
    }
  }
}
