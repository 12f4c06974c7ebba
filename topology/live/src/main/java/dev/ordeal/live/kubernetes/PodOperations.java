package dev.ordeal.live.kubernetes;

import dev.ordeal.environment.plan.DrillFault;
import dev.ordeal.live.existing.FaultOrder;
import dev.ordeal.world.DurationText;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Requests a switchover or a rolling restart by the operator's own means, and waits for its end.
 *
 * @param stopReason ends the wait, but not the operation
 */
record PodOperations(
    PodCluster cluster,
    KubernetesPlan plan,
    JobSettings settings,
    Supplier<Optional<String>> stopReason) {
  static final String RESTARTED_AT = "kubectl.kubernetes.io/restartedAt";

  /** Why an operation cannot be requested; empty if it can. */
  Optional<String> refusal(DrillFault operation) {
    return PodFault.lack(cluster.api(), cluster.operator().rights(operation))
        .or(() -> cluster.operator().refusal(operation));
  }

  /** Returns what was done. */
  String perform(FaultOrder order) throws IOException {
    ClusterOperator operator = cluster.operator();
    if (order.kind() == DrillFault.SWITCHOVER) {
      String means =
          operator.switchOver(
              cluster.member(order.member()), order.peers().stream().findFirst(), settings.limit());
      await(
          settings.deadline(),
          () -> operator.primary().filter(name -> !name.equals(order.member())).isPresent());
      return means;
    }
    String stamp = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
    String means = operator.restart(stamp);
    await(
        settings.deadline().multipliedBy(plan.members().size()),
        () ->
            cluster.pods().stream()
                    .allMatch(
                        pod -> stamp.equals(pod.getMetadata().getAnnotations().get(RESTARTED_AT)))
                && cluster.obstacle(plan).isEmpty());
    return means;
  }

  private void await(Duration limit, Patience.Call<Boolean> isDone) throws IOException {
    if (!Patience.holds(
        limit,
        Duration.ofMillis(500),
        () -> {
          if (stopReason.get().isPresent()) {
            throw new IOException("Ordeal did not wait for its end: " + stopReason.get().get());
          }
          return isDone.run();
        })) {
      throw new IOException("it was not complete after " + DurationText.of(limit));
    }
  }
}
