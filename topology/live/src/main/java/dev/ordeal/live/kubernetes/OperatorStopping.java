package dev.ordeal.live.kubernetes;

import dev.ordeal.live.existing.DrillActions;
import dev.ordeal.live.existing.FaultOrder;
import dev.ordeal.live.existing.UndoJournal;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.autoscaling.v1.ScaleBuilder;
import io.fabric8.kubernetes.client.dsl.RollableScalableResource;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Scales the Deployment of the operator to zero.
 *
 * @param deployment as {@code namespace/name}
 */
record OperatorStopping(ApiServer api, String deployment, Duration limit) implements PodFault {
  private String namespace() {
    return deployment.replaceFirst("/.*", "");
  }

  private String name() {
    return deployment.replaceFirst(".*/", "");
  }

  private RollableScalableResource<Deployment> resource() {
    return api.client.apps().deployments().inNamespace(namespace()).withName(name());
  }

  @Override
  public Optional<String> refusal() {
    return PodFault.lack(
            api,
            new Right("get", "apps", "deployments", namespace(), name()),
            new Right("get", "apps", "deployments/scale", namespace(), name()),
            new Right("update", "apps", "deployments/scale", namespace(), name()),
            new Right("list", "", "pods", namespace(), ""))
        .or(() ->
            Optional.of("there is no Deployment " + deployment)
                .filter(_ -> resource().get() == null));
  }

  /** Why the operator is not ready; empty if it is. */
  Optional<String> obstacle() {
    return Optional.of("the operator " + deployment + " is not ready")
        .filter(_ -> api.json(resource().require()).at("/status/readyReplicas").asInt(0) == 0);
  }

  @Override
  public UndoJournal.Entry entry(FaultOrder order) throws IOException {
    int replicas = resource().require().getSpec().getReplicas();
    if (replicas == 0) {
      throw new IOException(deployment + " is stopped already");
    }
    return UndoJournal.Entry.of(order, true, deployment, List.of("" + replicas));
  }

  @Override
  public DrillActions.Caused cause(UndoJournal.Entry entry) throws IOException {
    scale(0);
    var pods =
        api.client
            .pods()
            .inNamespace(namespace())
            .withLabelSelector(resource().require().getSpec().getSelector());
    if (!Patience.holds(
        limit,
        () ->
            pods.list().getItems().stream()
                .noneMatch(pod -> "Running".equals(pod.getStatus().getPhase())))) {
      throw new IOException(
          "its pods still ran after `command-limit`; something may scale it up again");
    }
    return new DrillActions.Caused(
        "scaling to zero", Optional.of("no pod of " + deployment + " runs"), Optional.empty());
  }

  @Override
  public void end(UndoJournal.Entry entry) {
    Deployment now = resource().get();
    if (now != null && now.getSpec().getReplicas() == 0) {
      scale(Integer.parseInt(entry.peers().getFirst()));
    }
  }

  private void scale(int replicas) {
    resource()
        .scale(
            new ScaleBuilder()
                .withNewMetadata()
                .withName(name())
                .withNamespace(namespace())
                .endMetadata()
                .withNewSpec()
                .withReplicas(replicas)
                .endSpec()
                .build());
  }
}
