package dev.ordeal.live.kubernetes;

import dev.ordeal.live.existing.DrillActions;
import dev.ordeal.live.existing.FaultOrder;
import dev.ordeal.live.existing.UndoJournal;
import io.fabric8.kubernetes.api.model.DeleteOptionsBuilder;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.policy.v1.EvictionBuilder;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * Cordons the node of a member, and evicts that member as {@code kubectl drain} would. Other pods
 * stay.
 */
record NodeDraining(PodCluster cluster, JobSettings settings, Supplier<Optional<String>> stopReason)
    implements PodFault {
  /** Only the drill that has cordoned a node uncordons it. */
  private static final String MARK = "ordeal.dev/cordoned-by";

  @Override
  public Optional<String> refusal() {
    ApiServer api = cluster.api();
    return PodFault.lack(
        api,
        new Right("get", "", "nodes", "", ""),
        new Right("patch", "", "nodes", "", ""),
        Right.of(api, "create", "", "pods/eviction"));
  }

  @Override
  public UndoJournal.Entry entry(FaultOrder order) throws IOException {
    return PodFault.onPod(order, cluster.member(order.member()));
  }

  @Override
  public DrillActions.Caused cause(UndoJournal.Entry entry) throws IOException {
    ApiServer api = cluster.api();
    Resource<Node> node = api.client.nodes().withName(entry.host());
    if (Boolean.TRUE.equals(node.require().getSpec().getUnschedulable())) {
      throw new IOException("its node " + entry.host() + " is cordoned already");
    }
    node.patch(ApiServer.MERGE, cordon(true, entry.id()));
    var eviction =
        new EvictionBuilder()
            .withNewMetadata()
            .withName(entry.member())
            .withNamespace(api.address.namespace())
            .endMetadata()
            .withDeleteOptions(
                new DeleteOptionsBuilder()
                    .withNewPreconditions()
                    .withUid(entry.peers().getFirst())
                    .endPreconditions()
                    .build())
            .build();
    if (!Patience.holds(
        settings.limit(),
        Duration.ofSeconds(1),
        () -> {
          if (stopReason.get().isPresent()) {
            throw new IOException("the drill has ended: " + stopReason.get().get());
          }
          return PodFault.podOf(api, entry).isEmpty() || api.pod(entry.member()).evict(eviction);
        })) {
      throw new IOException(
          "a PodDisruptionBudget did not allow the eviction within `command-limit`");
    }
    if (!Patience.holds(settings.deadline(), () -> PodFault.podOf(api, entry).isEmpty())) {
      throw new IOException("the pod was still terminating at the `deadline`");
    }
    return new DrillActions.Caused(
        "cordon and eviction",
        Optional.of(entry.host() + " is cordoned, and the pod is gone"),
        Optional.empty());
  }

  @Override
  public void end(UndoJournal.Entry entry) {
    uncordon(cluster.api(), entry);
  }

  static void uncordon(ApiServer api, UndoJournal.Entry entry) {
    Resource<Node> node = api.client.nodes().withName(entry.host());
    Node now = node.get();
    if (now != null && entry.id().equals(now.getMetadata().getAnnotations().get(MARK))) {
      node.patch(ApiServer.MERGE, cordon(null, null));
    }
  }

  private static String cordon(@Nullable Boolean isOn, @Nullable String mark) {
    return JsonMapper.shared()
        .writeValueAsString(
            Map.of(
                "spec",
                Collections.singletonMap("unschedulable", isOn),
                "metadata",
                Map.of("annotations", Collections.singletonMap(MARK, mark))));
  }
}
