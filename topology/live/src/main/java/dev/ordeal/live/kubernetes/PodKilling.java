package dev.ordeal.live.kubernetes;

import dev.ordeal.environment.plan.DrillFault;
import dev.ordeal.live.existing.DrillActions;
import dev.ordeal.live.existing.FaultOrder;
import dev.ordeal.live.existing.UndoJournal;
import io.fabric8.kubernetes.api.model.DeleteOptionsBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Optional;

/**
 * Deletes a pod, or kills its processes. Kubernetes or the agent starts them again, so there is
 * nothing to undo.
 */
record PodKilling(PodCluster cluster, JobSettings settings, DrillFault kind) implements PodFault {
  /**
   * The first process of a container is immune to SIGKILL from inside. It exits with its child, or
   * by SIGABRT.
   */
  private static final String ALL = "echo sending; kill -s KILL -- -1; kill -s ABRT 1";

  private static final String SERVER =
      """
      for process in /proc/[0-9]*; do
        { read -r name <"$process/comm"; } 2>/dev/null || continue
        case $name in postgres | postmaster) found="$found ${process#/proc/}" ;; esac
      done
      [ -n "$found" ] || { echo no process of PostgreSQL runs; exit 1; }
      echo sending
      kill -s KILL $found
      """;

  @Override
  public Optional<String> refusal() {
    ApiServer api = cluster.api();
    if (kind == DrillFault.STOP) {
      return PodFault.lack(api, Right.of(api, "delete", "", "pods"));
    }
    return PodFault.lack(api, Right.toExec(api))
        .or(() ->
            cluster.pods().stream().flatMap(pod -> sharesProcesses(pod).stream()).findFirst());
  }

  private static Optional<String> sharesProcesses(Pod pod) {
    return Optional.of(
            PodCluster.name(pod) + " has `hostPID`, so other processes of its node would be killed")
        .filter(_ -> Boolean.TRUE.equals(pod.getSpec().getHostPID()));
  }

  @Override
  public UndoJournal.Entry entry(FaultOrder order) throws IOException {
    Pod pod = cluster.member(order.member());
    if (kind != DrillFault.STOP && sharesProcesses(pod).isPresent()) {
      throw new IOException(sharesProcesses(pod).get());
    }
    return PodFault.onPod(order, pod);
  }

  @Override
  public DrillActions.Caused cause(UndoJournal.Entry entry) throws IOException {
    ApiServer api = cluster.api();
    if (kind == DrillFault.STOP) {
      delete(entry);
      if (!Patience.holds(settings.deadline(), () -> PodFault.podOf(api, entry).isEmpty())) {
        throw new IOException("the pod was still terminating at the `deadline`");
      }
      return new DrillActions.Caused(
          "deletion of the pod",
          Optional.of("the pod is gone"),
          Optional.of("its controller creates a new pod"));
    }
    String container = cluster.operator().container(cluster.member(entry.member()));
    ApiServer.Output output =
        api.exec(
            entry.member(),
            container,
            settings.limit(),
            List.of("sh", "-c", kind == DrillFault.KILL ? ALL : SERVER));
    // The shell may die with the container, and a process may have ended by itself. The sensors
    // check the effect.
    if (!output.text().contains("sending")) {
      output.ofSuccess();
    }
    return new DrillActions.Caused(
        "SIGKILL",
        Optional.empty(),
        Optional.of(
            kind == DrillFault.KILL
                ? "the kubelet restarts the container"
                : "the agent starts the server"));
  }

  /** A repeated request must not delete the next pod of that name. */
  private void delete(UndoJournal.Entry entry) {
    ApiServer api = cluster.api();
    try {
      api.client.raw(
          "/api/v1/namespaces/%s/pods/%s".formatted(api.address.namespace(), entry.member()),
          "DELETE",
          new DeleteOptionsBuilder()
              .withNewPreconditions()
              .withUid(entry.peers().getFirst())
              .endPreconditions()
              .build());
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
        throw e;
      }
    }
  }

  @Override
  public void end(UndoJournal.Entry entry) {}
}
