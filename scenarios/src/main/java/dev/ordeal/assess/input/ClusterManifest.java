package dev.ordeal.assess.input;

import dev.ordeal.environment.configuration.CloudNativePgModes;
import dev.ordeal.environment.plan.Drafts;
import dev.ordeal.world.AtomicFile;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/** The manifest of a CloudNativePG {@code Cluster}, as an input of {@code assess --plan}. */
public final class ClusterManifest {
  private static final Pattern SEPARATOR = Pattern.compile("(?m)^---(?=\\s|$)");
  private static final Pattern GROUP =
      Pattern.compile("(?m)^apiVersion: *[\"']?postgresql\\.cnpg\\.io/");
  private static final Pattern KIND = Pattern.compile("(?m)^kind: *[\"']?Cluster\\b");

  private ClusterManifest() {}

  /**
   * Each {@code Cluster} among the documents of a file, on its own lines; other documents may be
   * Secrets.
   */
  static List<String> in(String text) {
    List<String> found = new ArrayList<>();
    long lines = 0;
    for (String document : SEPARATOR.split(text, -1)) {
      if (GROUP.matcher(document).find() && KIND.matcher(document).find()) {
        found.add("\n".repeat((int) lines) + document);
      }
      lines += document.chars().filter(each -> each == '\n').count();
    }
    return found;
  }

  /**
   * Writes an environment with its instances and its replication into {@code folder}. That cannot
   * be drilled.
   */
  public static Optional<Subject> subject(UserFile file, Path folder, Problems problems)
      throws IOException {
    JsonNode spec = file.json("spec");
    int instances = spec.path("instances").isMissingNode() ? 1 : spec.path("instances").asInt(0);
    int standbys = CloudNativePgModes.standbys(spec);
    if (!spec.isObject() || instances < 1 || instances > 9) {
      return problems.none(
          file.position("spec.instances"),
          "invalid number of instances",
          "set `spec.instances` to a number from 1 to 9");
    }
    String primary = spec.at("/replica/primary").asString("");
    if (spec.at("/replica/enabled")
        .asBoolean(
            !primary.isEmpty()
                && !primary.equals(
                    spec.at("/replica/self").asString(file.json("metadata.name").asString(""))))) {
      return problems.none(
          file.position("spec.replica"),
          "this is a replica cluster, which takes no writes",
          "review the manifest of its source");
    }
    if (standbys < 0 || standbys >= instances) {
      return problems.none(
          file.position("spec.instances"),
          "commits would wait for %d of %d replicas".formatted(standbys, instances - 1),
          "add instances, or lower the number of synchronous ones");
    }
    String text =
        """
        kubernetes:
          namespace: reviewed
          cluster: reviewed
          members: %s
          writes: postgresql://app@reviewed/app
          password-from: { secret: none, key: none }
          image: none
        """
                .formatted(
                    IntStream.rangeClosed(1, instances)
                        .mapToObj(number -> "instance-" + number)
                        .toList())
            + CloudNativePgModes.lines(spec);
    Path environment = AtomicFile.save(folder.resolve(Subject.FILE), text);
    return Drafts.read(environment, problems)
        .map(plan ->
            new Subject(
                environment,
                plan,
                List.of(file),
                List.of(),
                List.of(),
                Set.of(),
                ClusterFacts.ofWatchdog(Optional.empty()),
                List.of()));
  }
}
