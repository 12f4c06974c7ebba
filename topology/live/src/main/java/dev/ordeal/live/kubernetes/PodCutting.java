package dev.ordeal.live.kubernetes;

import dev.ordeal.environment.plan.DrillFault;
import dev.ordeal.live.existing.DrillActions;
import dev.ordeal.live.existing.FaultOrder;
import dev.ordeal.live.existing.JournaledDrill;
import dev.ordeal.live.existing.UndoJournal;
import dev.ordeal.world.TextFiles;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * Drops the packets of a pod with nftables, from an ephemeral container. An isolation spares the
 * sensors and the probes of the kubelet.
 *
 * @param observer the pod of the Job, while one runs
 */
record PodCutting(PodCluster cluster, JobSettings settings, DrillFault kind, Supplier<Pod> observer)
    implements PodFault {
  /** Removes the rules when asked, or after their time. They stay if the pod is being deleted. */
  private static final String KEEPER =
      """
      trap 'exit 1' TERM
      until [ -e /dev/shm/$1 ] || [ $SECONDS -ge $2 ]; do sleep 1 & wait; done
      rm -f /dev/shm/$1
      ! nft list table inet $1 >/dev/null 2>&1 || nft delete table inet $1
      """;

  private static final String UNDO =
      "{ ! nft list table inet $1 >/dev/null 2>&1 || nft delete table inet $1; } && : >/dev/shm/$1";

  @Override
  public Optional<String> refusal() {
    ApiServer api = cluster.api();
    return PodFault.lack(
            api,
            Right.of(api, "get", "", "pods/ephemeralcontainers"),
            Right.of(api, "patch", "", "pods/ephemeralcontainers"))
        .or(() -> PodFault.lack(api, Right.toExec(api)))
        .or(() ->
            kind == DrillFault.CUT_API
                ? PodFault.lack(
                    api,
                    new Right("get", "discovery.k8s.io", "endpointslices", "default", "kubernetes"))
                : Optional.empty())
        .or(() -> cluster.pods().stream().flatMap(pod -> refusal(pod).stream()).findFirst());
  }

  /** A dry run shows what Pod Security and other policies say. */
  private Optional<String> refusal(Pod pod) {
    if (Boolean.TRUE.equals(pod.getSpec().getHostNetwork())) {
      return Optional.of(
          PodCluster.name(pod) + " has `hostNetwork`, so its whole node would be cut off");
    }
    try {
      add(PodCluster.name(pod), "ordeal-dry-run", "none", 0, List.of("All"));
      return Optional.empty();
    } catch (KubernetesClientException e) {
      return Optional.of(ApiServer.reason(e));
    }
  }

  @Override
  public UndoJournal.Entry entry(FaultOrder order) throws IOException {
    Pod pod = cluster.member(order.member());
    Optional<String> refusal = refusal(pod);
    if (refusal.isPresent()) {
      throw new IOException(refusal.get());
    }
    if (kind == DrillFault.ISOLATE) {
      PodFault.requireNoSidecar(observer.get());
    }
    return PodFault.onPod(order, pod);
  }

  @Override
  public DrillActions.Caused cause(UndoJournal.Entry entry) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                "bash",
                "-c",
                TextFiles.resource(PodCutting.class, "cut.sh"),
                "cut.sh",
                table(entry),
                "" + settings.deadline().toSeconds(),
                kind.word()));
    command.addAll(
        kind == DrillFault.CUT_API
            ? List.of(endpointsOfApi())
            : spared(cluster.member(entry.member())));
    add(
        entry.member(),
        container(entry),
        table(entry),
        settings.deadline().plus(settings.limit()).toSeconds(),
        List.of());
    if (!Patience.holds(settings.limit(), () -> state(entry, container(entry)).has("running"))) {
      throw new IOException(
          "its ephemeral container did not start within `command-limit`: "
              + state(entry, container(entry))
                  .at("/waiting/message")
                  .asString("no reason is given"));
    }
    cluster.api().exec(entry.member(), container(entry), settings.limit(), command).ofSuccess();
    return new DrillActions.Caused(
        "packet drop",
        Optional.of("the pod's packets to the API server are dropped"),
        Optional.empty());
  }

  private String endpointsOfApi() {
    EndpointSlice slice =
        cluster
            .api()
            .client
            .discovery()
            .v1()
            .endpointSlices()
            .inNamespace("default")
            .withName("kubernetes")
            .require();
    return slice.getEndpoints().stream()
        .flatMap(each -> each.getAddresses().stream())
        .flatMap(address -> slice.getPorts().stream().map(port -> address + "," + port.getPort()))
        .collect(Collectors.joining(" "));
  }

  private List<String> spared(Pod pod) {
    Stream<Integer> probed =
        pod.getSpec().getContainers().stream()
            .flatMap(container ->
                Stream.of(
                        container.getLivenessProbe(),
                        container.getReadinessProbe(),
                        container.getStartupProbe())
                    .filter(Objects::nonNull)
                    .flatMap(probe ->
                        Stream.ofNullable(
                            probe.getHttpGet() != null
                                ? probe.getHttpGet().getPort()
                                : probe.getTcpSocket() != null
                                    ? probe.getTcpSocket().getPort()
                                    : null))
                    .flatMap(port ->
                        port.getIntVal() != null
                            ? Stream.of(port.getIntVal())
                            : container.getPorts().stream()
                                .filter(each -> port.getStrVal().equals(each.getName()))
                                .map(ContainerPort::getContainerPort)));
    return List.of(
        observer.get().getStatus().getPodIP(),
        ClientPorts.RANGE,
        pod.getStatus().getHostIP(),
        // Other clients may arrive from the address of the node too.
        probed
            .filter(port -> port != cluster.operator().port(pod))
            .distinct()
            .map(String::valueOf)
            .collect(Collectors.joining(" ")));
  }

  @Override
  public void end(UndoJournal.Entry entry) throws IOException {
    JsonNode state =
        Patience.await(settings.limit(), () -> knownState(entry))
            .orElseThrow(() ->
                new IOException(
                    "the kubelet does not tell whether its rules exist; they have no effect after"
                        + " the `deadline`"));
    if (state.has("running")) {
      ApiServer.Output output =
          cluster
              .api()
              .exec(
                  entry.member(),
                  container(entry),
                  settings.limit(),
                  List.of("bash", "-c", UNDO, "undo", table(entry)));
      if (output.status() == 0) {
        return;
      }
    }
    if (!state.has("running") && (!state.has("terminated") || hasCleanedUp(state))) {
      // The container has not started, so there are no rules; or they are gone.
      return;
    }
    // The container was killed, and the pod may still have its rules.
    String second = "ordeal-" + JournaledDrill.newId();
    if (PodFault.podOf(cluster.api(), entry)
        .filter(pod -> !pod.isMarkedForDeletion())
        .isPresent()) {
      add(entry.member(), second, table(entry), 0, List.of());
    }
    if (!Patience.holds(
        settings.limit(),
        () ->
            PodFault.podOf(cluster.api(), entry).isEmpty() || hasCleanedUp(state(entry, second)))) {
      throw new IOException(
          "its rules could not be removed; they have no effect after the `deadline`");
    }
  }

  /** The state of the cut's container, unless it was added and the kubelet has yet to report. */
  private Optional<JsonNode> knownState(UndoJournal.Entry entry) {
    JsonNode state = state(entry, container(entry));
    boolean isAdded =
        PodFault.podOf(cluster.api(), entry).stream()
            .flatMap(pod -> pod.getSpec().getEphemeralContainers().stream())
            .anyMatch(each -> each.getName().equals(container(entry)));
    return Optional.of(state)
        .filter(_ ->
            !isAdded
                || state.has("running")
                || state.has("terminated")
                || AttachedJob.cannotStart(state));
  }

  private static boolean hasCleanedUp(JsonNode state) {
    return state.at("/terminated/exitCode").asInt(-1) == 0;
  }

  /** That of an ephemeral container; missing if it or its pod does not exist. */
  private JsonNode state(UndoJournal.Entry entry, String container) {
    return PodFault.podOf(cluster.api(), entry).stream()
        .flatMap(pod -> pod.getStatus().getEphemeralContainerStatuses().stream())
        .filter(status -> status.getName().equals(container))
        .map(status -> cluster.api().json(status.getState()))
        .findFirst()
        .orElse(MissingNode.getInstance());
  }

  private void add(String pod, String name, String table, long seconds, List<String> dryRun) {
    Map<String, Object> container =
        Map.of(
            "name", name,
            "image", settings.image(),
            "command", List.of("bash", "-c", KEEPER, "keeper", table, "" + seconds),
            "securityContext",
                Map.of(
                    "runAsUser",
                    0,
                    "runAsNonRoot",
                    false,
                    "allowPrivilegeEscalation",
                    false,
                    "capabilities",
                    Map.of("drop", List.of("ALL"), "add", List.of("NET_ADMIN"))));
    cluster
        .api()
        .pod(pod)
        .subresource("ephemeralcontainers")
        .patch(
            new PatchContext.Builder()
                .withPatchType(PatchType.STRATEGIC_MERGE)
                .withDryRun(dryRun)
                .build(),
            ApiServer.patch(List.of(container), "spec", "ephemeralContainers"));
  }

  private static String container(UndoJournal.Entry entry) {
    return "ordeal-" + entry.id();
  }

  private static String table(UndoJournal.Entry entry) {
    return "ordeal_" + entry.id();
  }
}
