package dev.ordeal.live.kubernetes;

import dev.ordeal.environment.plan.DrillFault;
import dev.ordeal.live.existing.DrillActions;
import dev.ordeal.live.existing.FaultOrder;
import dev.ordeal.live.existing.UndoJournal;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** One way to cause a fault on Kubernetes. */
interface PodFault {
  /** Why it cannot be caused in this cluster; empty if it can. Changes nothing. */
  Optional<String> refusal() throws IOException;

  /** The values that its undo needs. Changes nothing. */
  UndoJournal.Entry entry(FaultOrder order) throws IOException;

  /** Returns once the fault is in force. */
  DrillActions.Caused cause(UndoJournal.Entry entry) throws IOException;

  /** Must be harmless if the fault is not in force. */
  void end(UndoJournal.Entry entry) throws IOException;

  /**
   * @param operator its Deployment, as {@code namespace/name}
   * @param observer the pod of the Job, while one runs
   */
  static PodFault builtIn(
      DrillFault kind,
      PodCluster cluster,
      JobSettings settings,
      String operator,
      Supplier<Pod> observer,
      Supplier<Optional<String>> stopReason) {
    return switch (kind) {
      case STOP, KILL, KILL_SERVER -> new PodKilling(cluster, settings, kind);
      case ISOLATE, CUT_API -> new PodCutting(cluster, settings, kind, observer);
      case DRAIN -> new NodeDraining(cluster, settings, stopReason);
      case STOP_OPERATOR -> new OperatorStopping(cluster.api(), operator, settings.limit());
      default -> throw new IllegalArgumentException("`" + kind.word() + "` has no built-in method");
    };
  }

  /** The entry of a fault on a member's pod, with its node and its UID. */
  static UndoJournal.Entry onPod(FaultOrder order, Pod pod) {
    return UndoJournal.Entry.of(
        order, true, pod.getSpec().getNodeName(), List.of(pod.getMetadata().getUid()));
  }

  /** The pod of such an entry, unless it was replaced. */
  static Optional<Pod> podOf(ApiServer api, UndoJournal.Entry entry) {
    return api.samePod(entry.member(), entry.peers().getFirst());
  }

  /**
   * A proxy in the Job's pod would open the clients' connections again, from ports that a cut
   * spares.
   */
  static void requireNoSidecar(Pod observer) throws IOException {
    if (observer.getSpec().getContainers().size() + observer.getSpec().getInitContainers().size()
        > 1) {
      throw new IOException(
          "a sidecar in the Job would let its clients pass; turn the injection off in `labels`");
    }
  }

  /** The first of these rights that the user lacks. */
  static Optional<String> lack(ApiServer api, Right... rights) {
    return lack(api, List.of(rights));
  }

  static Optional<String> lack(ApiServer api, List<Right> rights) {
    return rights.stream().flatMap(right -> right.lack(api).stream()).findFirst();
  }
}
