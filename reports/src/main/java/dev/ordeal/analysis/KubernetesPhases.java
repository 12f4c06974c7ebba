package dev.ordeal.analysis;

import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Event.KubernetesChange.Aspect;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Splits an outage on Kubernetes by what the API server has reported, and by the first commit of
 * the new primary.
 */
final class KubernetesPhases {
  private KubernetesPhases() {}

  /**
   * Empty unless another member was named as the primary, and served the writes after the outage.
   */
  static List<Outage.Part> of(Run run, Outage outage) {
    String next = outage.backAt().orElseThrow();
    long from = outage.fromNs();
    long to = outage.toNs();
    Optional<String> old =
        run.acknowledgedWrites().stream()
            .filter(write -> write.atNs() <= from)
            .reduce((_, last) -> last)
            .flatMap(Event.ClientOperation::servedBy);
    if (old.isEmpty() || old.get().equals(next)) {
      return List.of();
    }
    Optional<Long> released =
        since(run, Aspect.LEADER, from, to, named -> !named.equals(List.of(old.get())));
    Optional<Long> named =
        released.flatMap(at -> since(run, Aspect.LEADER, at, to, List.of(next)::equals));
    if (named.isEmpty()) {
      return List.of();
    }
    List<Outage.Part> parts =
        new ArrayList<>(List.of(new Outage.Part("detection", from, released.get(), true)));
    // Patroni replaces an expired leader in one step.
    if (named.get() > released.get()) {
      parts.add(new Outage.Part("election", released.get(), named.get(), true));
    }
    Optional<Long> commit = Outage.firstCommit(run, next, named.get());
    long promoted = Math.min(commit.orElse(to), to);
    Optional<Long> endpoint =
        since(run, Aspect.ENDPOINTS, promoted, Long.MAX_VALUE, served -> served.contains(next));
    long routed = Math.min(endpoint.orElse(to), to);
    parts.add(new Outage.Part("promotion", named.get(), promoted, commit.isPresent()));
    parts.add(
        new Outage.Part("routing", promoted, routed, commit.isPresent() && endpoint.isPresent()));
    parts.add(new Outage.Part("client", routed, to, endpoint.isPresent()));
    return parts;
  }

  /** The first instant in a span at which the state passes a test, which may be its beginning. */
  private static Optional<Long> since(
      Run run, Aspect aspect, long fromNs, long toNs, Predicate<List<String>> test) {
    List<Event.KubernetesChange> changes =
        run.evidence()
            .of(Event.KubernetesChange.class)
            .filter(change -> change.aspect() == aspect)
            .toList();
    return Stream.concat(
            changes.stream()
                .filter(change -> change.atNs() <= fromNs)
                .reduce((_, last) -> last)
                .stream(),
            changes.stream().filter(change -> fromNs < change.atNs() && change.atNs() <= toNs))
        .filter(change -> test.test(change.nodes()))
        .map(change -> Math.max(fromNs, change.atNs()))
        .findFirst();
  }
}
