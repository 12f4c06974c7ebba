package dev.ordeal.live.kubernetes;

import dev.ordeal.live.network.Endpoint;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Where the sensors look for each member, as its pod is replaced. A silent address proves nothing,
 * so a member counts as down only once its kubelet has reported that it does not run.
 */
final class PodAddresses {
  /** Refuses connections in the Job's pod, as the port of a stopped server does. */
  static final String NOWHERE = "127.0.0.1:1";

  private final Function<Pod, String> container;
  private final SortedMap<String, Known> known = new TreeMap<>();

  /**
   * @param mayRun whether the server of that pod is not known to have ended
   */
  private record Known(String uid, Optional<String> host, boolean mayRun) {}

  /**
   * @param container the name of that with PostgreSQL
   */
  PodAddresses(Function<Pod, String> container) {
    this.container = container;
  }

  /**
   * Takes note of the latest state of a pod, or its last one.
   *
   * @return whether it replaces a pod whose server may still run, and is no longer watched
   */
  boolean update(Pod pod) {
    String uid = pod.getMetadata().getUid();
    boolean mayRun = mayRun(pod);
    boolean hasEnded =
        !mayRun
            && (pod.isMarkedForDeletion()
                || List.of("Succeeded", "Failed")
                    .contains(String.valueOf(pod.getStatus().getPhase())));
    Optional<String> host = Optional.ofNullable(pod.getStatus().getPodIP()).filter(_ -> !hasEnded);
    Known before = known.get(PodCluster.name(pod));
    boolean mayOldRun = before != null && !before.uid().equals(uid) && before.mayRun();
    if (host.isPresent() || !(mayOldRun || mayRun)) {
      known.put(PodCluster.name(pod), new Known(uid, host, mayRun));
    }
    return mayOldRun && host.isPresent();
  }

  /** Whether the kubelet has last reported its server's container to run. */
  boolean mayRun(Pod pod) {
    return pod.getStatus().getContainerStatuses().stream()
        .anyMatch(each ->
            each.getName().equals(container.apply(pod))
                && each.getState() != null
                && each.getState().getRunning() != null);
  }

  /** Those that have no address, and so count as down. */
  List<String> absent(List<String> members) {
    return members.stream().filter(member -> of(member, 1).equals(NOWHERE)).toList();
  }

  /** The address of a port of a member, as {@code host:port}. */
  String of(String member, int port) {
    return Optional.ofNullable(known.get(member))
        .flatMap(Known::host)
        .map(host -> new Endpoint(host, port).toString())
        .orElse(NOWHERE);
  }
}
