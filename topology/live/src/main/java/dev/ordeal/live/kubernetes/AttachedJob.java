package dev.ordeal.live.kubernetes;

import dev.ordeal.environment.Waiting;
import dev.ordeal.world.DurationText;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.ExecWatch;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * A running Job of Ordeal, and the stream to it. Closing ends the stream, upon which the Job cleans
 * up and exits.
 */
record AttachedJob(Pod pod, ExecWatch stream, JobChannel channel) implements AutoCloseable {
  /** Includes the download of the image. */
  private static final Duration START_LIMIT = Duration.ofMinutes(5);

  /** For a pod that is not created or scheduled. */
  private static final Duration PLACEMENT_LIMIT = Duration.ofSeconds(90);

  private static final Pattern HOPELESS =
      Pattern.compile(
          "ImagePullBackOff|ErrImageNeverPull|InvalidImageName|CreateContainer(Config)?Error");

  /** The name of the Job that has the tables with this prefix. */
  static String name(String prefix) {
    return prefix.replace('_', '-').replaceFirst("-$", "");
  }

  /**
   * Creates a Job, away from the members. The caller {@linkplain #end ends} it, also after a
   * failure.
   *
   * @param isAbandoned ends the wait for its start
   */
  static AttachedJob start(
      PodCluster cluster, JobSettings settings, String name, BooleanSupplier isAbandoned)
      throws IOException {
    ApiServer api = cluster.api();
    SortedMap<String, String> nodes = new TreeMap<>();
    cluster.pods().stream()
        .filter(pod -> pod.getSpec().getNodeName() != null)
        .forEach(pod -> nodes.put(PodCluster.name(pod), pod.getSpec().getNodeName()));
    Set<String> used = new TreeSet<>(nodes.values());
    // With all members on one node, there may be no other.
    Optional<String> forbidden =
        cluster.operator().primary().map(nodes::get).filter(_ -> used.size() > 1);
    api.client.resource(JobManifest.of(name, settings, used, forbidden)).create();
    long begun = System.nanoTime();
    Pod pod;
    try (var waiting = Waiting.begin("the Job " + name + " to start")) {
      pod =
          Patience.await(
                  START_LIMIT,
                  () -> {
                    if (isAbandoned.getAsBoolean()) {
                      throw new IOException("interrupted");
                    }
                    return running(
                        api, name, System.nanoTime() - begun > PLACEMENT_LIMIT.toNanos(), waiting);
                  })
              .orElseThrow(() ->
                  new IOException(
                      "the Job did not start within "
                          + DurationText.of(START_LIMIT)
                          + lastWarning(api, name)));
    }
    ExecWatch stream =
        api.pod(PodCluster.name(pod))
            .inContainer(JobManifest.CONTAINER)
            .redirectingInput()
            .redirectingOutput()
            .attach();
    return new AttachedJob(pod, stream, new JobChannel(stream.getOutput(), stream.getInput()));
  }

  private static Optional<Pod> running(ApiServer api, String name, boolean isLate, Waiting waiting)
      throws IOException {
    Optional<Pod> pod = pods(api, name).stream().findFirst();
    JsonNode state = pod.map(each -> state(api, each)).orElse(MissingNode.getInstance());
    if (state.has("terminated") || cannotStart(state)) {
      throw new IOException(
          "the Job cannot start: %s; check `image` and the names of the Secrets"
              .formatted(describe(state)));
    }
    if (state.isMissingNode()) {
      String warning = lastWarning(api, name);
      waiting.detail(warning.replaceFirst("^: ", ""));
      if (isLate || warning.contains("forbidden")) {
        throw new IOException("the Job cannot start" + warning);
      }
    }
    return pod.filter(_ -> state.has("running"));
  }

  /** Whether the state of a container says that it has never run, and will not. */
  static boolean cannotStart(JsonNode state) {
    return HOPELESS.matcher(state.at("/waiting/reason").asString("")).matches();
  }

  private static String describe(JsonNode state) {
    JsonNode only = state.valueStream().findFirst().orElse(state);
    return (only.path("reason").asString("")
            + " "
            + only.path("message").asString("").lines().findFirst().orElse(""))
        .strip();
  }

  private static List<Pod> pods(ApiServer api, String name) {
    return api.client.pods().withLabel("job-name", name).list().getItems();
  }

  private static String lastWarning(ApiServer api, String name) {
    return api.client.v1().events().withField("type", "Warning").list().getItems().stream()
        .filter(event -> String.valueOf(event.getInvolvedObject().getName()).startsWith(name))
        .map(event -> ": " + event.getMessage())
        .reduce("", (_, last) -> last);
  }

  /** Why the stream has ended, as far as the API server knows. */
  String explain(ApiServer api, IOException loss) {
    String state;
    try {
      state =
          Optional.ofNullable(api.pod(PodCluster.name(pod)).get())
              .map(now -> describe(state(api, now)))
              .orElse("its pod is gone");
    } catch (KubernetesClientException e) {
      state = ApiServer.reason(e);
    }
    return "lost the Job: " + loss.getMessage() + (state.isEmpty() ? "" : " (" + state + ")");
  }

  /** Ends a Job that still runs or has not started, by its deadline. It then removes itself. */
  static void end(ApiServer api, String name) {
    try {
      api.client
          .batch()
          .v1()
          .jobs()
          .withName(name)
          .patch(ApiServer.MERGE, ApiServer.patch(1, "spec", "activeDeadlineSeconds"));
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
        throw e;
      }
    }
  }

  static void awaitRemoval(ApiServer api, String name) throws IOException {
    if (!Patience.holds(
        Duration.ofSeconds(45),
        () ->
            api.client.batch().v1().jobs().withName(name).get() == null
                && pods(api, name).isEmpty())) {
      throw new IOException("the Job " + name + " is still there");
    }
  }

  /** That of Ordeal's container, beside which a service mesh may have put others. */
  private static JsonNode state(ApiServer api, Pod pod) {
    return pod.getStatus().getContainerStatuses().stream()
        .filter(each -> each.getName().equals(JobManifest.CONTAINER))
        .map(each -> api.json(each.getState()))
        .findFirst()
        .orElse(MissingNode.getInstance());
  }

  @Override
  public void close() {
    channel.close();
    stream.close();
  }
}
