package dev.ordeal.live.kubernetes;

import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.drill.Drill;
import dev.ordeal.environment.plan.ClusterForms;
import dev.ordeal.live.existing.UndoJournal;
import dev.ordeal.world.AtomicFile;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.Values;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The observation of a cluster on Kubernetes. Its journal has a copy of the environment file, with
 * which a later process can remove the Job and the tables.
 */
public final class PodObservation {
  private static final String FILE = "environment.yaml";

  private PodObservation() {}

  /**
   * Removes what an earlier observation has left, and permits a new one. The caller closes it.
   *
   * @param report receives each result of the removal in a line
   */
  public static Drill begin(ClusterDiscovery cluster, Consumer<String> report) throws IOException {
    Path folder = folder(cluster.address());
    Path file = folder.resolve(FILE);
    if (Files.exists(file) && ClusterForms.sectionOfOriginal(file, new Problems()).isPresent()) {
      try (PodDrill earlier = read(file, open(folder))) {
        earlier.undoAll(report);
      }
    }
    UndoJournal journal = open(folder);
    PodDrill drill = read(AtomicFile.save(file, cluster.forObservation()), journal);
    drill.confirm();
    return drill;
  }

  /**
   * The record of the observations of a cluster; empty if this user has made none. The caller
   * closes it.
   */
  public static Optional<Drill> recorded(ClusterAddress address) throws IOException {
    Path folder;
    try (var api = new ApiServer(address)) {
      folder = folder(api.address);
    }
    return Files.exists(folder.resolve(FILE))
        ? Optional.of(read(folder.resolve(FILE), open(folder)))
        : Optional.empty();
  }

  private static Path folder(ClusterAddress address) {
    return UndoJournal.root()
        .resolve("observed-" + URLEncoder.encode(address.text(), StandardCharsets.UTF_8));
  }

  private static UndoJournal open(Path folder) throws IOException {
    return UndoJournal.open(folder)
        .orElseThrow(() ->
            new UnsupportedProject(
                "another observation of this cluster is running; wait for its end"));
  }

  private static PodDrill read(Path file, UndoJournal journal) {
    var problems = new Problems();
    Values section =
        ClusterForms.sectionOfOriginal(file, problems)
            .orElseThrow(() -> new UnsupportedProject(problems.inOrder().getFirst().toString()));
    return new PodDrill(
        KubernetesForm.planOf(section), KubernetesForm.settings(file, section), journal);
  }
}
