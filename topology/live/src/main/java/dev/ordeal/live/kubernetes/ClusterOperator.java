package dev.ordeal.live.kubernetes;

import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.plan.DrillFault;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What manages a cluster's pods and chooses its primary. */
interface ClusterOperator {
  /**
   * @throws UnsupportedProject if the namespace has no cluster of that name
   */
  static ClusterOperator find(ApiServer api) {
    return ApiServer.orRefuse(() ->
            PatroniPods.find(api)
                .or(() -> CloudNativePg.find(api))
                .or(() -> PatroniPods.ofStatefulSet(api)))
        .orElseThrow(() ->
            new UnsupportedProject(
                "there is no CloudNativePG cluster, Patroni cluster or StatefulSet %s/%s; %s"
                    .formatted(api.address.namespace(), api.address.name(), hint(api))));
  }

  /** Names the clusters that the labels of the namespace's pods show. */
  private static String hint(ApiServer api) {
    List<String> labels =
        List.of("cnpg.io/cluster", "cluster-name", PatroniPods.CRUNCHY + "cluster");
    String found =
        ApiServer.orRefuse(() -> api.client.pods().list().getItems()).stream()
            .flatMap(pod ->
                Stream.concat(
                    labels.stream()
                        .flatMap(
                            label -> Stream.ofNullable(pod.getMetadata().getLabels().get(label))),
                    pod.getMetadata().getOwnerReferences().stream()
                        .filter(owner -> owner.getKind().equals("StatefulSet"))
                        .map(owner -> owner.getName())))
            .distinct()
            .sorted()
            .collect(Collectors.joining(", "));
    return found.isEmpty() ? "check the namespace and the context" : "the namespace has " + found;
  }

  /**
   * How applications connect by default.
   *
   * @param password empty if the cluster does not tell
   */
  record Defaults(
      String user,
      String database,
      Optional<JobSettings.SecretEntry> password,
      Optional<JobSettings.SecretEntry> authority) {}

  /**
   * The present configuration.
   *
   * @param lines the keys {@code replication} and {@code agent} of an environment file
   * @param standbys how many must confirm a commit
   */
  record Configuration(Optional<String> systemIdentifier, int standbys, String lines) {}

  /** For messages. */
  String title();

  /** The labels of its pods. */
  Map<String, String> selector();

  /** The label of a pod that has its role. */
  String roleLabel();

  /** The name of the container that runs PostgreSQL. */
  String container(Pod pod);

  /** The port of PostgreSQL. */
  int port(Pod pod);

  /** That of Patroni's REST API; empty if there is none without TLS. */
  Optional<Integer> restPort(Pod pod);

  Defaults defaults();

  Configuration configuration();

  /** The label selector of the operator's own Deployment; empty if there is no operator. */
  Optional<String> deployment();

  Optional<String> primary();

  /** Reports the member that is meant to be the primary, now and at each change; empty for none. */
  SharedIndexInformer<?> followLeader(Consumer<Optional<String>> listener);

  /** Why it does not consider the cluster healthy; empty if it does. */
  Optional<String> obstacle();

  /** What the user must be allowed for an operation. */
  List<Right> rights(DrillFault operation);

  /** Why it cannot perform an operation; empty if it can. */
  default Optional<String> refusal(DrillFault operation) {
    return Optional.empty();
  }

  /** Requests it, and may return before it has happened. Returns the means. */
  String switchOver(Pod primary, Optional<String> candidate, Duration limit) throws IOException;

  /**
   * Requests a restart of all pods, which then have {@code stamp} in {@link
   * PodOperations#RESTARTED_AT}. Returns the means.
   */
  String restart(String stamp);

  /** The version of the operator, by its name. */
  default Map<String, String> versions(Pod pod) {
    return Map.of();
  }
}
