package dev.ordeal.assess;

import dev.ordeal.assess.failures.ClusterFeatures;
import dev.ordeal.assess.failures.Forecast;
import dev.ordeal.assess.failures.StandardFailure;
import dev.ordeal.assess.input.Subject;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.promises.Capability;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Decides which failures count for a cluster, and which of them are run. */
record FailureSelection(Subject subject, Assessor.Request request, ClusterFeatures features) {
  /** Why the harms of a failure do not count; empty if they do. */
  Optional<String> reasonToIgnore(StandardFailure failure) {
    if (!failure.existsIn(subject.plan())) {
      return Optional.of(
          subject.plan().offers(Capability.KUBERNETES)
              ? "it does not exist on Kubernetes"
              : "it exists only on Kubernetes");
    }
    if (!request.failures().contains(failure)) {
      return Optional.of("not selected");
    }
    return switch (failure) {
      case PROXY_LOSS ->
          Optional.of("the files do not tell how many proxies there are; add --proxies")
              .filter(_ -> subject.isDerived() && subject.facts().proxies().isEmpty());
      case SWITCHOVER, LAGGING_REPLICATION, REPLICA_LOSS, REPLICA_KILLED ->
          Optional.of("there is no replica").filter(_ -> subject.plan().nodes().size() == 1);
      case FULL_DISK ->
          Optional.of("no setting makes Patroni survive it; --only full-disk runs it")
              .filter(_ -> subject.plan().offers(Capability.PATRONI) && !request.namesFailures());
      default -> features.lack(failure);
    };
  }

  boolean counts(StandardFailure failure) {
    return reasonToIgnore(failure).isEmpty();
  }

  /** Whether a failure is neither run nor mentioned. */
  boolean isNeedless(StandardFailure failure, List<Forecast> forecasts) {
    if (!failure.existsIn(subject.plan()) || features.lack(failure).isPresent()) {
      return !(request.namesFailures() && request.failures().contains(failure));
    }
    return failure.isTargeted()
        && !failure.concernsFeature()
        && !(request.namesFailures() && counts(failure))
        && forecasts.stream().noneMatch(each -> each.failure() == failure);
  }

  /** Why a failure is not run; empty if it is. */
  Optional<String> reasonToSkip(StandardFailure failure) {
    EnvironmentPlan plan = subject.plan();
    if (failure.isTargeted()
        && !failure.concernsFeature()
        && !plan.offers(Capability.MANAGED_SETTINGS)) {
      return Optional.of("it runs only in Ordeal's own containers");
    }
    boolean mayHaveWatchdog =
        plan.offers(Capability.PATRONI)
            && !plan.offers(Capability.RUNNING_CLUSTER)
            && subject.facts().watchdog().orElse(plan.offers(Capability.MANAGED_SETTINGS));
    return reasonToIgnore(failure)
        .or(() ->
            Optional.of(
                    "containers have no watchdog"
                        + (subject.facts().watchdog().isEmpty()
                            ? "; if your nodes have none either, add `--watchdog no`"
                            : ""))
                .filter(_ -> failure == StandardFailure.FROZEN_AGENT && mayHaveWatchdog));
  }

  /** The failures that are run again with the advice, to show its benefit and its price. */
  List<StandardFailure> repeated(Collection<StandardFailure> run, boolean becomesSynchronous) {
    Set<StandardFailure> all = EnumSet.of(StandardFailure.NETWORK_BLIP);
    all.addAll(run);
    if (!request.isQuick() && becomesSynchronous) {
      all.add(StandardFailure.REPLICA_LOSS);
    }
    // The second has the same fault, after a further one.
    if (request.isQuick() && all.contains(StandardFailure.LAGGING_REPLICATION)) {
      all.remove(StandardFailure.POWER_LOSS);
    }
    return List.copyOf(all);
  }
}
