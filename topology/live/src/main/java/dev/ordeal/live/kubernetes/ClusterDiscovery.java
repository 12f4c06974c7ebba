package dev.ordeal.live.kubernetes;

import com.google.common.net.UrlEscapers;
import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.plan.DrillFault;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import java.io.IOException;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/**
 * What the API server tells about a cluster, as the text of an environment file. It reads no
 * Secret.
 *
 * @param title what manages it
 */
public record ClusterDiscovery(
    ClusterAddress address,
    String title,
    String section,
    Optional<String> operator,
    String settings) {
  static final String SERVICE_NAME = "kubernetes.io/service-name";

  /**
   * What the user has stated.
   *
   * @param secret with the password, as {@code NAME} or {@code NAME/KEY}
   */
  public record Choices(
      String image, Optional<String> user, Optional<String> database, Optional<String> secret) {}

  /**
   * @throws UnsupportedProject if the cluster cannot be found or described
   */
  public static ClusterDiscovery of(ClusterAddress address, Choices choices) {
    try (var api = new ApiServer(address)) {
      return ApiServer.orRefuse(() -> of(new PodCluster(api), choices));
    }
  }

  private static ClusterDiscovery of(PodCluster cluster, Choices choices) throws IOException {
    ClusterAddress address = cluster.api().address;
    ClusterOperator operator = cluster.operator();
    ClusterOperator.Configuration configuration = operator.configuration();
    ClusterOperator.Defaults defaults = operator.defaults();
    List<Pod> pods = cluster.pods();
    String primary =
        operator
            .primary()
            .orElseThrow(
                () -> new IOException("the cluster has no primary; try again when it is healthy"));
    String user = choices.user().orElse(defaults.user());
    Function<String, String> url =
        host ->
            "postgresql://%s@%s/%s%s"
                .formatted(
                    encoded(user),
                    host,
                    encoded(choices.database().orElse(defaults.database())),
                    defaults.authority().isPresent() ? "?sslmode=verify-ca" : "");
    var routes = new Routes(cluster, pods);
    String writes =
        routes
            .find(served -> served.equals(Set.of(primary)))
            .orElseThrow(() ->
                new IOException(
                    "no Service leads to the primary "
                        + primary
                        + " alone; try again when the cluster is healthy"));
    Optional<String> reads = routes.find(served -> !served.isEmpty() && !served.contains(primary));
    JobSettings.SecretEntry password =
        choices
            .secret()
            .map(text -> text.split("/", 2))
            .map(parts ->
                new JobSettings.SecretEntry(parts[0], parts.length > 1 ? parts[1] : "password"))
            .or(() -> defaults.password().filter(_ -> user.equals(defaults.user())))
            .orElseThrow(() ->
                new IOException(
                    "the Secret with the password of `"
                        + user
                        + "` is unknown; name it with --secret NAME/KEY"));

    SequencedMap<String, String> keys = new LinkedHashMap<>();
    address.context().ifPresent(context -> keys.put("context", quoted(context)));
    keys.put("namespace", quoted(address.namespace()));
    keys.put("cluster", quoted(address.name()));
    configuration.systemIdentifier().ifPresent(id -> keys.put("system-identifier", quoted(id)));
    keys.put("members", pods.stream().map(PodCluster::name).toList().toString());
    keys.put("writes", quoted(url.apply(writes)));
    reads.ifPresent(host -> keys.put("reads", quoted(url.apply(host))));
    if (pods.stream().allMatch(pod -> operator.restPort(pod).isPresent())) {
      keys.put("rest-api", "on");
    }
    keys.put("password-from", text(password));
    defaults.authority().ifPresent(entry -> keys.put("authority-from", text(entry)));
    keys.put("image", quoted(choices.image()));
    return new ClusterDiscovery(
        address,
        operator.title(),
        keys.entrySet().stream()
            .map(key -> "  " + key.getKey() + ": " + key.getValue() + "\n")
            .collect(Collectors.joining("", "kubernetes:\n", "")),
        operator.deployment().flatMap(selector -> deployment(cluster.api(), selector)),
        configuration.lines());
  }

  /** The Services of a namespace, by the pods that they lead to. */
  private static final class Routes {
    private final PodCluster cluster;
    private final List<Pod> pods;
    private final List<Service> services;
    private final List<EndpointSlice> slices;

    Routes(PodCluster cluster, List<Pod> pods) {
      this.cluster = cluster;
      this.pods = pods;
      services = cluster.api().client.services().list().getItems();
      slices = cluster.api().client.discovery().v1().endpointSlices().list().getItems();
    }

    /** As {@code host:port}; of several, that with the usual name, or else the shortest one. */
    Optional<String> find(Predicate<Set<String>> wanted) {
      return services.stream()
          .sorted(
              Comparator.comparing((Service each) -> "None".equals(each.getSpec().getClusterIP()))
                  .thenComparing(each -> !PodCluster.name(each).matches(".*-r[wo]"))
                  .thenComparing(each -> PodCluster.name(each).length()))
          .flatMap(service -> {
            List<EndpointSlice> own =
                slices.stream()
                    .filter(slice ->
                        PodCluster.name(service)
                            .equals(slice.getMetadata().getLabels().get(SERVICE_NAME)))
                    .toList();
            return wanted.test(PodCluster.served(own, pods)) ? host(service, own) : Stream.empty();
          })
          .findFirst();
    }

    /** A Service may also lead to the same pods for their metrics. */
    private Stream<String> host(Service service, List<EndpointSlice> own) {
      int port = cluster.operator().port(pods.getFirst());
      return service.getSpec().getPorts().stream()
          .filter(offered ->
              own.stream()
                  .flatMap(slice -> slice.getPorts().stream())
                  .anyMatch(target ->
                      target.getPort() == port
                          && Objects.toString(target.getName(), "")
                              .equals(Objects.toString(offered.getName(), ""))))
          .map(offered ->
              "%s.%s.svc:%d"
                  .formatted(
                      PodCluster.name(service),
                      service.getMetadata().getNamespace(),
                      offered.getPort()));
    }
  }

  /** Empty unless there is exactly one, and the user may look for it. */
  private static Optional<String> deployment(ApiServer api, String selector) {
    if (new Right("list", "apps", "deployments", "", "").lack(api).isPresent()) {
      return Optional.empty();
    }
    List<Deployment> found =
        api.client
            .apps()
            .deployments()
            .inAnyNamespace()
            .withLabelSelector(selector)
            .list()
            .getItems();
    return found.stream()
        .filter(_ -> found.size() == 1)
        .map(each -> each.getMetadata().getNamespace() + "/" + PodCluster.name(each))
        .findFirst();
  }

  /** Without {@code faults}, so that it cannot be drilled. */
  public String forObservation() {
    return section + settings;
  }

  /** The faults that need no commands of the user. */
  public List<DrillFault> builtIn() {
    return PodRisks.POSSIBLE.stream()
        .filter(fault ->
            fault != DrillFault.POWER_OFF
                && (fault != DrillFault.STOP_OPERATOR || operator.isPresent()))
        .toList();
  }

  public String forDrills(List<DrillFault> allowed) {
    return "# "
        + title
        + "\n"
        + section
        + operator.map(name -> "  operator: " + quoted(name) + "\n").orElse("")
        + "  deadline: 5m\n"
        + "  # To allow a fault, write `on`; for power-off, `{ run: ..., undo: ... }`.\n"
        + "  faults:\n"
        + PodRisks.POSSIBLE.stream()
            .map(fault ->
                "    %s: %s # %s\n"
                    .formatted(
                        fault.word(), allowed.contains(fault) ? "on" : "off", PodRisks.of(fault)))
            .collect(Collectors.joining())
        + settings;
  }

  private static String text(JobSettings.SecretEntry entry) {
    return "{ secret: %s, key: %s }".formatted(quoted(entry.secret()), quoted(entry.key()));
  }

  private static String encoded(String text) {
    return UrlEscapers.urlFormParameterEscaper().escape(text).replace("+", "%20");
  }

  private static String quoted(String text) {
    return JsonMapper.shared().writeValueAsString(text);
  }
}
