package dev.ordeal.cli.options;

import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.live.kubernetes.ClusterAddress;
import dev.ordeal.live.kubernetes.ClusterDiscovery;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code adopt} and {@code observe} for a cluster on Kubernetes. */
public final class KubernetesOptions {
  @Option(
      names = "--image",
      paramLabel = "IMAGE",
      description = "On Kubernetes: the image of Ordeal's Job, from docker/kubernetes/job-image.")
  private @Nullable String image;

  @Option(
      names = "--user",
      paramLabel = "NAME",
      description =
          "On Kubernetes: the database user (default: the one that the operator creates).")
  private @Nullable String user;

  @Option(
      names = "--database",
      paramLabel = "NAME",
      description = "On Kubernetes: the database (default: the one that the operator creates).")
  private @Nullable String database;

  @Option(
      names = "--secret",
      paramLabel = "NAME[/KEY]",
      description = "On Kubernetes: the Secret with that user's password (default key: password).")
  private @Nullable String secret;

  /** Notes a problem if any of them is given for a cluster elsewhere. */
  public void requireAbsent(List<String> errors) {
    if (Stream.of(image, user, database, secret).anyMatch(Objects::nonNull)) {
      errors.add(
          "--image, --user, --database and --secret are only for Kubernetes; name the cluster as"
              + " kubernetes:NAMESPACE/NAME");
    }
  }

  /**
   * @throws UnsupportedProject if the cluster cannot be found or described
   */
  public ClusterDiscovery discover(String cluster) {
    ClusterAddress address = ClusterAddress.parse(cluster);
    if (image == null) {
      throw new UnsupportedProject(
          "--image: Ordeal measures from a Job in the cluster; build its image with"
              + " `docker/kubernetes/job-image IMAGE`, and name it here");
    }
    return ClusterDiscovery.of(
        address,
        new ClusterDiscovery.Choices(
            image,
            Optional.ofNullable(user),
            Optional.ofNullable(database),
            Optional.ofNullable(secret)));
  }
}
