package dev.ordeal.live.kubernetes;

import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.configuration.CloudNativePgModes;
import dev.ordeal.environment.plan.DrillFault;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.io.IOException;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.security.auth.login.Configuration;
import tools.jackson.databind.JsonNode;

/**
 * A {@code Cluster} of CloudNativePG. Operations make the same changes as its plugin for kubectl.
 */
record CloudNativePg(ApiServer api, Resource<GenericKubernetesResource> resource)
    implements ClusterOperator {
  private static final String GROUP = "postgresql.cnpg.io";
  private static final String HEALTHY = "Cluster in healthy state";

  /** The target primary while the replicas are compared. */
  private static final String NOBODY = "pending";

  /** Its pods show it, so that users of other operators need no right to read its resources. */
  static Optional<ClusterOperator> find(ApiServer api) {
    var type =
        new ResourceDefinitionContext.Builder()
            .withGroup(GROUP)
            .withVersion("v1")
            .withKind("Cluster")
            .withPlural("clusters")
            .withNamespaced(true)
            .build();
    return Optional.<ClusterOperator>of(
            new CloudNativePg(
                api, api.client.genericKubernetesResources(type).withName(api.address.name())))
        .filter(
            found -> !api.client.pods().withLabels(found.selector()).list().getItems().isEmpty());
  }

  private JsonNode cluster() {
    return api.json(resource.require());
  }

  @Override
  public String title() {
    return "CloudNativePG";
  }

  @Override
  public Map<String, String> selector() {
    return Map.of("cnpg.io/cluster", api.address.name(), "cnpg.io/podRole", "instance");
  }

  @Override
  public String roleLabel() {
    return "cnpg.io/instanceRole";
  }

  @Override
  public String container(Pod pod) {
    return "postgres";
  }

  @Override
  public int port(Pod pod) {
    return ServicePorts.POSTGRESQL;
  }

  @Override
  public Optional<Integer> restPort(Pod pod) {
    return Optional.empty();
  }

  @Override
  public Defaults defaults() {
    JsonNode cluster = cluster();
    JsonNode bootstrap =
        cluster.at("/spec/bootstrap").valueStream().findFirst().orElse(cluster.path("none"));
    String database = text(bootstrap, "/database").orElse("app");
    return new Defaults(
        text(bootstrap, "/owner").orElse(database),
        database,
        Optional.of(
            new JobSettings.SecretEntry(
                text(bootstrap, "/secret/name").orElse(api.address.name() + "-app"), "password")),
        text(cluster, "/status/certificates/serverCASecret")
            .map(name -> new JobSettings.SecretEntry(name, "ca.crt")));
  }

  @Override
  public Configuration configuration() {
    JsonNode cluster = cluster();
    JsonNode spec = cluster.path("spec");
    return new Configuration(
        text(cluster, "/status/systemID"),
        CloudNativePgModes.standbys(spec),
        CloudNativePgModes.lines(spec));
  }

  @Override
  public Optional<String> deployment() {
    return Optional.of("app.kubernetes.io/name=cloudnative-pg");
  }

  @Override
  public Optional<String> primary() {
    return text(cluster(), "/status/currentPrimary");
  }

  @Override
  public SharedIndexInformer<?> followLeader(Consumer<Optional<String>> listener) {
    return ApiServer.follow(
        resource,
        (cluster, _) ->
            listener.accept(
                text(api.json(cluster), "/status/targetPrimary")
                    .filter(name -> !name.equals(NOBODY))));
  }

  @Override
  public Optional<String> obstacle() {
    JsonNode cluster = cluster();
    String phase = text(cluster, "/status/phase").orElse("unknown");
    if (!phase.equals(HEALTHY)) {
      return Optional.of("CloudNativePG reports \"" + phase + "\"");
    }
    if (text(cluster, "/metadata/annotations/cnpg.io~1reconciliationLoop")
        .equals(Optional.of("disabled"))) {
      return Optional.of("its reconciliation is disabled");
    }
    return Optional.of("its primary is changing")
        .filter(_ ->
            !text(cluster, "/status/currentPrimary")
                .equals(text(cluster, "/status/targetPrimary")));
  }

  @Override
  public List<Right> rights(DrillFault operation) {
    String part = operation == DrillFault.SWITCHOVER ? "clusters/status" : "clusters";
    return Stream.of("patch", "get")
        .map(verb -> Right.of(api, verb, GROUP, part).onCluster(api))
        .toList();
  }

  @Override
  public Optional<String> refusal(DrillFault operation) {
    return Optional.of("`primaryUpdateStrategy: supervised` makes the operator wait for you")
        .filter(_ ->
            operation == DrillFault.ROLLING_RESTART
                && text(cluster(), "/spec/primaryUpdateStrategy")
                    .equals(Optional.of("supervised")));
  }

  @Override
  public String switchOver(Pod primary, Optional<String> candidate, Duration limit)
      throws IOException {
    String old = primary.getMetadata().getName();
    String target =
        candidate
            .or(() ->
                cluster()
                    .at("/status/instancesStatus/healthy")
                    .valueStream()
                    .map(JsonNode::asString)
                    .filter(name -> !name.equals(old))
                    .findFirst())
            .orElseThrow(() -> new IOException("no replica is healthy"));
    Map<String, String> status =
        Map.of(
            "targetPrimary",
            target,
            "targetPrimaryTimestamp",
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSSSSX")
                .format(ZonedDateTime.now(ZoneOffset.UTC)),
            "phase",
            "Switchover in progress",
            "phaseReason",
            "Switching over to " + target);
    resource.subresource("status").patch(ApiServer.MERGE, ApiServer.patch(status, "status"));
    return "status.targetPrimary was set to " + target;
  }

  @Override
  public String restart(String stamp) {
    resource.patch(
        ApiServer.MERGE,
        ApiServer.patch(stamp, "metadata", "annotations", PodOperations.RESTARTED_AT));
    return "the Cluster was annotated with " + PodOperations.RESTARTED_AT;
  }

  @Override
  public Map<String, String> versions(Pod pod) {
    return text(api.json(pod), "/metadata/annotations/cnpg.io~1operatorVersion")
        .map(version -> Map.of("cloudnative-pg", version))
        .orElse(Map.of());
  }

  private static Optional<String> text(JsonNode object, String pointer) {
    return Optional.of(object.at(pointer).asString("")).filter(value -> !value.isEmpty());
  }
}
