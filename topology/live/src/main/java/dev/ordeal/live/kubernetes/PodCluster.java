package dev.ordeal.live.kubernetes;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.io.IOException;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A cluster as the API server has it now. */
record PodCluster(ApiServer api, ClusterOperator operator) {
  PodCluster(ApiServer api) {
    this(api, ClusterOperator.find(api));
  }

  /**
   * @throws UnsupportedProject if the cluster of {@code plan} is not found
   */
  static PodCluster of(ApiServer api, KubernetesPlan plan) {
    return ApiServer.orRefuse(() -> {
      var cluster = new PodCluster(api);
      cluster.identify(plan);
      return cluster;
    });
  }

  /** In the order of their names. */
  List<Pod> pods() {
    return api.client.pods().withLabels(operator.selector()).list().getItems().stream()
        .sorted(Comparator.comparing(PodCluster::name))
        .toList();
  }

  static String name(HasMetadata object) {
    return object.getMetadata().getName();
  }

  /** Only a pod of this cluster. */
  Pod member(String name) throws IOException {
    return pods().stream()
        .filter(pod -> name(pod).equals(name) && pod.getSpec().getNodeName() != null)
        .findFirst()
        .orElseThrow(() -> new IOException("the cluster has no running pod " + name));
  }

  static boolean isReady(Pod pod) {
    return Readiness.isPodReady(pod) && !pod.isMarkedForDeletion();
  }

  /** Why it is not the healthy cluster of {@code plan}; empty if it is. */
  Optional<String> obstacle(KubernetesPlan plan) {
    List<Pod> pods = pods();
    return difference(plan, pods)
        .or(() ->
            pods.stream()
                .filter(pod -> !isReady(pod))
                .findFirst()
                .map(pod -> "the pod " + name(pod) + " is not ready"))
        .or(operator::obstacle);
  }

  private static Optional<String> difference(KubernetesPlan plan, List<Pod> pods) {
    List<String> names = pods.stream().map(PodCluster::name).toList();
    return Optional.of(
            "its pods are %s, but the environment file has %s".formatted(names, plan.members()))
        .filter(_ -> !names.equals(plan.members()));
  }

  /**
   * An operator may report no identifier. The Job reads it by SQL before each fault, and an undo
   * affects only objects with the UID or the random name in its record.
   *
   * @throws IOException if another cluster has the name by now
   */
  void identify(KubernetesPlan plan) throws IOException {
    Optional<String> found = operator.configuration().systemIdentifier();
    if (found.isPresent()
        && plan.systemIdentifier().isPresent()
        && !found.equals(plan.systemIdentifier())) {
      throw new IOException(
          "%s is another cluster: its system identifier is %s instead of %s; check the context"
              .formatted(api.address.text(), found.get(), plan.systemIdentifier().get()));
    }
  }

  /** The names of the pods that receive the connections to a Service. */
  static SortedSet<String> served(Collection<EndpointSlice> slices, Collection<Pod> pods) {
    Set<String> addresses =
        slices.stream()
            .flatMap(slice -> Stream.ofNullable(slice.getEndpoints()).flatMap(List::stream))
            .filter(each ->
                each.getConditions() == null
                    || !Boolean.FALSE.equals(each.getConditions().getReady()))
            .flatMap(each -> each.getAddresses().stream())
            .collect(Collectors.toSet());
    return pods.stream()
        .filter(pod ->
            pod.getStatus().getPodIPs().stream().anyMatch(own -> addresses.contains(own.getIp())))
        .map(PodCluster::name)
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
