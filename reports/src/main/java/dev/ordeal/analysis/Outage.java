package dev.ordeal.analysis;

import dev.ordeal.evidence.CommitResult;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.LeaderSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The longest time after the first fault in which no write was acknowledged through the primary
 * port.
 *
 * @param fromNs the last acknowledgement before it, or the first fault if that was later
 * @param toNs the next acknowledgement, or the last scheduled write if there was none
 * @param backAt the node that acknowledged next; empty if writes did not resume or the node is
 *     unknown
 * @param ended whether writes resumed
 * @param phases its phases, in order; together they cover the outage. Empty if the leader did not
 *     change
 */
public record Outage(
    long fromNs, long toNs, boolean ended, Optional<String> backAt, List<Part> phases) {
  /**
   * A part of an outage: {@code detection}, {@code election}, {@code promotion}…
   *
   * @param known whether both its ends were observed; otherwise it lies somewhere between them
   */
  public record Part(String name, long fromNs, long toNs, boolean known) {}

  /** Two intervals at the lowest rate of writes by which an outage is measured. */
  private static final long USUAL_PAUSE_NS = 200_000_000;

  public Outage {
    phases = List.copyOf(phases);
  }

  public long lengthNs() {
    return toNs - fromNs;
  }

  /** The end of the detection phase, at which the leader lost its key; empty if not observed. */
  public Optional<Long> detectedNs() {
    return phases.stream()
        .filter(part -> part.name().equals("detection") && part.known())
        .map(Part::toNs)
        .findFirst();
  }

  /** The longest outage since the first step, if it began before the first fault. */
  public static Optional<Outage> beforeFirstFault(Run run) {
    return run.firstFaultNs()
        .flatMap(faultNs ->
            longest(run.fromFirstStep())
                .filter(outage -> Math.min(outage.toNs, faultNs) - outage.fromNs > USUAL_PAUSE_NS));
  }

  /** Empty if there was no fault, or no write was scheduled after it. */
  public static Optional<Outage> longest(Run run) {
    return longest(run, _ -> true);
  }

  /** The longest of those that {@code counts} accepts, before their phases are known. */
  public static Optional<Outage> longest(Run run, Predicate<Outage> counts) {
    Optional<Long> fault = run.firstFaultNs();
    if (fault.isEmpty()) {
      return Optional.empty();
    }
    long end = lastScheduled(run);
    if (end <= fault.get()) {
      return Optional.empty();
    }
    long last = fault.get();
    Outage longest = new Outage(last, last, true, Optional.empty(), List.of());
    for (var write : run.acknowledgedWrites()) {
      if (write.atNs() <= fault.get()) {
        continue;
      }
      if (write.atNs() - last > longest.lengthNs()) {
        var outage = new Outage(last, write.atNs(), true, write.servedBy(), List.of());
        longest = counts.test(outage) ? outage : longest;
      }
      last = write.atNs();
    }
    if (end - last > longest.lengthNs()) {
      var outage = new Outage(last, end, false, Optional.empty(), List.of());
      if (counts.test(outage)) {
        return Optional.of(outage);
      }
    }
    return Optional.of(longest.withPhases(run));
  }

  private static long lastScheduled(Run run) {
    long settled = run.settledNs();
    return run.writes().stream()
        .mapToLong(Event.ClientOperation::scheduledNs)
        .filter(scheduled -> scheduled <= settled)
        .max()
        .orElse(Long.MIN_VALUE);
  }

  private Outage withPhases(Run run) {
    if (backAt.isEmpty()) {
      return this;
    }
    if (!run.evidence().list(Event.KubernetesChange.class).isEmpty()) {
      return new Outage(fromNs, toNs, ended, backAt, KubernetesPhases.of(run, this));
    }
    String next = backAt.get();
    List<Part> parts = new ArrayList<>();
    boolean isKeyWatched = LeaderSource.of(run.evidence()) == LeaderSource.STORE;
    Optional<Long> taken = Optional.empty();
    if (isKeyWatched) {
      Optional<String> holder = run.leaders().at(fromNs);
      // A primary may acknowledge writes for a moment after it has lost the key.
      Optional<Long> free =
          holder.isEmpty()
              ? Optional.of(fromNs)
              : first(run, change -> !change.leader().equals(holder), fromNs);
      taken = free.flatMap(since -> first(run, c -> c.leader().equals(backAt), since));
      if (taken.isEmpty()) {
        return this;
      }
      parts.add(new Part("detection", fromNs, free.orElseThrow(), true));
      parts.add(
          new Part(
              "election",
              free.orElseThrow(),
              taken.get(),
              !isElectionMissed(run, free.orElseThrow(), taken.get())));
    } else if (run.leaders().at(fromNs).filter(before -> !before.equals(next)).isEmpty()) {
      return this;
    }
    long earliest = taken.orElse(fromNs);
    boolean commitsObserved = commitProbes(run, next).anyMatch(p -> isWithinOutage(p, earliest));
    boolean routingObserved = proxySamples(run, next).anyMatch(s -> isWithinOutage(s, earliest));
    long promoted =
        commitsObserved ? clampToOutage(earliest, firstCommit(run, next, earliest)) : toNs;
    long since = commitsObserved ? promoted : earliest;
    long routed = routingObserved ? clampToOutage(since, firstRouted(run, next, since)) : toNs;
    if (!isKeyWatched) {
      // Polls of the nodes do not show when the key expired or was taken.
      parts.add(new Part("detection", fromNs, promoted, false));
      parts.add(new Part("election", fromNs, promoted, false));
    }
    parts.add(new Part("promotion", earliest, promoted, commitsObserved && isKeyWatched));
    if (run.evidence().run().proxies().isEmpty()) {
      parts.add(new Part("client", since, toNs, commitsObserved));
    } else {
      parts.add(new Part("routing", since, routed, commitsObserved && routingObserved));
      parts.add(new Part("client", routingObserved ? routed : since, toNs, routingObserved));
    }
    return new Outage(fromNs, toNs, ended, backAt, parts);
  }

  /** A watch that missed the free key reports it with the revision in which it was taken again. */
  private static boolean isElectionMissed(Run run, long freeNs, long takenNs) {
    List<Event.LeaderKeyChanged> changes =
        run.leaders().changes().stream()
            .filter(c -> freeNs <= c.atNs() && c.atNs() <= takenNs)
            .toList();
    return changes.size() == 2
        && changes.getFirst().leader().isEmpty()
        && changes.getFirst().revision() == changes.getLast().revision();
  }

  /** Whether the sample was taken between the acquisition of the key and the end of the outage. */
  private boolean isWithinOutage(Event sample, long takenNs) {
    return takenNs <= sample.atNs() && sample.atNs() <= toNs;
  }

  private long clampToOutage(long atLeast, Optional<Long> instant) {
    return Math.clamp(instant.orElse(toNs), atLeast, toNs);
  }

  private Optional<Long> first(Run run, Predicate<Event.LeaderKeyChanged> which, long sinceNs) {
    return run.leaders().changes().stream()
        .filter(c -> c.atNs() >= sinceNs && c.atNs() <= toNs && which.test(c))
        .map(Event.LeaderKeyChanged::atNs)
        .findFirst();
  }

  static Optional<Long> firstCommit(Run run, String node, long sinceNs) {
    return commitProbes(run, node)
        .filter(p -> p.result() == CommitResult.COMMITTED)
        .map(Event.CommitProbe::atNs)
        .filter(at -> at >= sinceNs)
        .findFirst();
  }

  private static Stream<Event.CommitProbe> commitProbes(Run run, String node) {
    return run.evidence().of(Event.CommitProbe.class).filter(p -> p.node().equals(node));
  }

  private static Stream<Event.ProxySample> proxySamples(Run run, String node) {
    return run.evidence()
        .of(Event.ProxySample.class)
        .filter(s -> s.backend().equals(Run.PRIMARY) && s.node().equals(node));
  }

  private static Optional<Long> firstRouted(Run run, String node, long sinceNs) {
    return proxySamples(run, node)
        .filter(Event.ProxySample::up)
        .map(Event.ProxySample::atNs)
        .filter(at -> at >= sinceNs)
        .findFirst();
  }
}
