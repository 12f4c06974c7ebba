package dev.ordeal.live.kubernetes;

import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.plan.DrillFault;
import dev.ordeal.live.existing.ClusterDescription;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.security.auth.login.Configuration;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Pods that run Patroni with Kubernetes as its store, under an operator or in a plain StatefulSet.
 * Patroni describes itself in annotations.
 *
 * @param scope Patroni's name of the cluster
 */
record PatroniPods(
    ApiServer api,
    String title,
    Map<String, String> selector,
    String roleLabel,
    String scope,
    Defaults defaults,
    Optional<String> deployment)
    implements ClusterOperator {
  static final String CRUNCHY = "postgres-operator.crunchydata.com/";

  /** By the labels of Zalando's operator, or those of Crunchy's, which Percona's has too. */
  static Optional<ClusterOperator> find(ApiServer api) {
    String name = api.address.name();
    var zalando =
        new PatroniPods(
            api,
            "Patroni under Zalando's operator (untested)",
            Map.of("application", "spilo", "cluster-name", name),
            "spilo-role",
            name,
            new Defaults(
                "postgres",
                "postgres",
                Optional.of(
                    new JobSettings.SecretEntry(
                        "postgres." + name + ".credentials.postgresql.acid.zalan.do", "password")),
                Optional.empty()),
            Optional.of("app.kubernetes.io/name=postgres-operator"));
    var crunchy =
        new PatroniPods(
            api,
            "Patroni under Crunchy's or Percona's operator (untested)",
            Map.of(CRUNCHY + "cluster", name, CRUNCHY + "patroni", name + "-ha"),
            CRUNCHY + "role",
            name + "-ha",
            new Defaults(
                name,
                name,
                Optional.of(new JobSettings.SecretEntry(name + "-pguser-" + name, "password")),
                Optional.empty()),
            Optional.of("app.kubernetes.io/name in (pgo,pg-operator)"));
    return Stream.of(zalando, crunchy)
        .filter(each -> !each.pods().isEmpty())
        .<ClusterOperator>map(each -> each)
        .findFirst();
  }

  static Optional<ClusterOperator> ofStatefulSet(ApiServer api) {
    String name = api.address.name();
    return Optional.ofNullable(api.client.apps().statefulSets().withName(name).get())
        .map(set -> {
          JsonNode template = api.json(set.getSpec().getTemplate());
          Function<String, JsonNode> variable =
              wanted ->
                  template
                      .at("/spec/containers")
                      .valueStream()
                      .flatMap(each -> each.path("env").valueStream())
                      .filter(each -> each.path("name").asString("").equals(wanted))
                      .findFirst()
                      .orElse(template.path("none"));
          JsonNode password =
              variable.apply("PATRONI_SUPERUSER_PASSWORD").at("/valueFrom/secretKeyRef");
          return new PatroniPods(
              api,
              "Patroni in a StatefulSet",
              set.getSpec().getSelector().getMatchLabels(),
              variable.apply("PATRONI_KUBERNETES_ROLE_LABEL").path("value").asString("role"),
              template
                  .at("/metadata/labels")
                  .path(
                      variable
                          .apply("PATRONI_KUBERNETES_SCOPE_LABEL")
                          .path("value")
                          .asString("cluster-name"))
                  .asString(name),
              new Defaults(
                  variable.apply("PATRONI_SUPERUSER_USERNAME").path("value").asString("postgres"),
                  "postgres",
                  Optional.of(password)
                      .filter(JsonNode::isObject)
                      .map(ref ->
                          new JobSettings.SecretEntry(
                              ref.path("name").asString(), ref.path("key").asString())),
                  Optional.empty()),
              Optional.empty());
        });
  }

  private List<Pod> pods() {
    return api.client.pods().withLabels(selector).list().getItems();
  }

  @Override
  public String container(Pod pod) {
    List<Container> all = pod.getSpec().getContainers();
    return all.stream()
        .filter(each ->
            List.of("postgres", "database", "patroni").contains(each.getName())
                || each.getPorts().stream().anyMatch(port -> port.getContainerPort() == port(pod)))
        .findFirst()
        .orElse(all.getFirst())
        .getName();
  }

  @Override
  public int port(Pod pod) {
    return advertised(pod, "conn_url").map(URI::getPort).orElse(ServicePorts.POSTGRESQL);
  }

  @Override
  public Optional<Integer> restPort(Pod pod) {
    return advertised(pod, "api_url")
        .filter(url -> url.getScheme().equals("http"))
        .map(URI::getPort);
  }

  private static Optional<URI> advertised(Pod pod, String key) {
    return annotation(pod, "status")
        .map(status -> JsonMapper.shared().readTree(status).path(key).asString(""))
        .filter(url -> !url.isEmpty())
        .map(URI::create)
        .filter(url -> url.getPort() > 0);
  }

  private static Optional<String> annotation(@Nullable HasMetadata object, String key) {
    return Optional.ofNullable(object)
        .map(each -> each.getMetadata().getAnnotations().get(key))
        .filter(value -> !value.isEmpty());
  }

  /** Patroni keeps its state either in Endpoints or in ConfigMaps. */
  private boolean usesEndpoints() {
    return annotation(api.client.endpoints().withName(scope + "-config").get(), "config")
        .isPresent();
  }

  private HasMetadata config() {
    HasMetadata found =
        usesEndpoints()
            ? api.client.endpoints().withName(scope + "-config").get()
            : api.client.configMaps().withName(scope + "-config").get();
    if (annotation(found, "config").isEmpty()) {
      throw new UnsupportedProject(
          "`%s` does not run Patroni with Kubernetes as its store: there is no `%s-config`; for another store, see docs/drills.md"
              .formatted(api.address.name(), scope));
    }
    return found;
  }

  private Resource<? extends HasMetadata> leader() {
    return usesEndpoints()
        ? api.client.endpoints().withName(scope)
        : api.client.configMaps().withName(scope + "-leader");
  }

  private static JsonNode dynamic(HasMetadata config) {
    return JsonMapper.shared().readTree(annotation(config, "config").orElseThrow());
  }

  @Override
  public Configuration configuration() {
    HasMetadata config = config();
    JsonNode dynamic = dynamic(config);
    return new Configuration(
        annotation(config, "initialize"),
        ClusterDescription.standbys(dynamic),
        ClusterDescription.replication(dynamic)
            + "agent: { kind: patroni, ttl: %ds, loop-wait: %ds, retry-timeout: %ds }\n"
                .formatted(
                    dynamic.path("ttl").asInt(30),
                    dynamic.path("loop_wait").asInt(10),
                    dynamic.path("retry_timeout").asInt(10)));
  }

  @Override
  public Optional<String> primary() {
    return annotation(leader().get(), "leader");
  }

  @Override
  public SharedIndexInformer<?> followLeader(Consumer<Optional<String>> listener) {
    return ApiServer.follow(
        leader(),
        (object, exists) -> listener.accept(annotation(object, "leader").filter(_ -> exists)));
  }

  @Override
  public Optional<String> obstacle() {
    return Optional.of("Patroni is in maintenance mode")
        .filter(_ -> dynamic(config()).path("pause").asBoolean(false));
  }

  @Override
  public List<Right> rights(DrillFault operation) {
    return operation == DrillFault.SWITCHOVER
        ? Right.toExec(api)
        : List.of(Right.of(api, "patch", "apps", "statefulsets").onCluster(api));
  }

  @Override
  public Optional<String> refusal(DrillFault operation) {
    if (operation != DrillFault.ROLLING_RESTART) {
      return Optional.empty();
    }
    if (deployment.isPresent()) {
      return Optional.of("Ordeal cannot ask this operator for it");
    }
    JsonNode strategy =
        api.json(api.client.apps().statefulSets().withName(api.address.name()).require())
            .at("/spec/updateStrategy");
    return Optional.of("the `updateStrategy` of the StatefulSet would not restart all pods")
        .filter(_ ->
            strategy.path("type").asString("").equals("OnDelete")
                || strategy.at("/rollingUpdate/partition").asInt(0) > 0);
  }

  /** In the pod, patronictl has the login and the certificates of the REST API. */
  @Override
  public String switchOver(Pod primary, Optional<String> candidate, Duration limit)
      throws IOException {
    List<String> command = new ArrayList<>(List.of("patronictl", "switchover", scope, "--force"));
    candidate.ifPresent(name -> command.add("--candidate=" + name));
    String output =
        api.exec(primary.getMetadata().getName(), container(primary), limit, command).ofSuccess();
    // It exits with 0 even then.
    Optional<String> failure =
        output.lines().filter(line -> line.contains("Switchover failed")).findFirst();
    if (failure.isPresent()) {
      throw new IOException(failure.get());
    }
    return "patronictl switchover was run in " + primary.getMetadata().getName();
  }

  @Override
  public String restart(String stamp) {
    api.client
        .apps()
        .statefulSets()
        .withName(api.address.name())
        .patch(
            ApiServer.MERGE,
            ApiServer.patch(
                stamp, "spec", "template", "metadata", "annotations", PodOperations.RESTARTED_AT));
    return "the StatefulSet was restarted, as by `kubectl rollout restart`";
  }
}
