package dev.ordeal.live.kubernetes;

import dev.ordeal.world.TextFiles;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The Job of one run. It meets the restricted Pod Security Standard, and has no token for the API
 * server.
 */
final class JobManifest {
  static final String CONTAINER = "ordeal";

  /** Longer than the longest observation. */
  private static final Duration LIFETIME = Duration.ofHours(7);

  private JobManifest() {}

  /**
   * @param nodes those of the members, which it avoids if it can
   * @param forbidden that of the primary
   */
  static Job of(
      String name, JobSettings settings, Collection<String> nodes, Optional<String> forbidden) {
    ObjectNode job =
        (ObjectNode)
            JsonMapper.shared().readTree(TextFiles.resource(JobManifest.class, "job.json"));
    job.withObject("/metadata").put("name", name);
    job.withObject("/spec").put("activeDeadlineSeconds", LIFETIME.toSeconds());
    settings.labels().forEach(job.withObject("/spec/template/metadata/labels")::put);
    ObjectNode pod = job.withObject("/spec/template/spec");
    settings
        .pullSecret()
        .ifPresent(secret -> pod.putArray("imagePullSecrets").addObject().put("name", secret));
    ObjectNode container = pod.withObject("/containers/0").put("image", settings.image());
    container
        .withObject("/env/0/valueFrom/secretKeyRef")
        .put("name", settings.password().secret())
        .put("key", settings.password().key());
    settings
        .authority()
        .ifPresent(entry -> {
          pod.withArray("/volumes")
              .addObject()
              .put("name", "authority")
              .putObject("secret")
              .put("secretName", entry.secret())
              .putArray("items")
              .addObject()
              .put("key", entry.key())
              .put("path", "root.crt");
          container
              .withArray("/volumeMounts")
              .addObject()
              .put("name", "authority")
              .put("mountPath", "/authority");
          container
              .withArray("/env")
              .addObject()
              .put("name", "PGSSLROOTCERT")
              .put("value", "/authority/root.crt");
        });
    ObjectNode affinity = pod.withObject("/affinity/nodeAffinity");
    notOn(
        nodes,
        affinity
            .putArray("preferredDuringSchedulingIgnoredDuringExecution")
            .addObject()
            .put("weight", 100)
            .putObject("preference"));
    forbidden.ifPresent(node ->
        notOn(
            List.of(node),
            affinity
                .putObject("requiredDuringSchedulingIgnoredDuringExecution")
                .putArray("nodeSelectorTerms")
                .addObject()));
    return Serialization.unmarshal(job.toString(), Job.class);
  }

  /** A requirement on a field takes only one value. */
  private static void notOn(Collection<String> nodes, ObjectNode term) {
    ArrayNode fields = term.putArray("matchFields");
    nodes.forEach(node ->
        fields
            .addObject()
            .put("key", "metadata.name")
            .put("operator", "NotIn")
            .putArray("values")
            .add(node));
  }
}
