package dev.ordeal.analysis;

import dev.ordeal.evidence.Event;
import dev.ordeal.world.DurationText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;

/**
 * The longest time from a fault until service was back and stayed so.
 *
 * <p>Service is that of the user's application if the run has one; otherwise that of Ordeal's
 * writers and readers, each on their own. It is degraded wherever too few of the operations of one
 * second, and at least 20, succeeded. Such a period counts from the latest fault before it, and
 * ends with the first success after its last failure.
 *
 * @param subject {@code the application}, {@code the writers} or {@code the readers}
 * @param restored false if it lasted until the end of the run
 * @param failed how many operations failed in that time
 */
public record Degradation(
    String subject, long fromNs, long toNs, boolean restored, int failed, int scheduled) {
  /** The default for the share of operations that must succeed. */
  public static final double USUAL_SHARE = 0.95;

  /** The fewest operations from which a share is computed. */
  public static final int LEAST_WINDOW = 20;

  private static final long SECOND_NS = 1_000_000_000;
  private static final long ONSET_SLACK_NS = SECOND_NS / 4;
  private static final long LEAST_EXCESS_NS = 3 * SECOND_NS;

  /** One operation on an open-loop schedule. */
  public record Attempt(long scheduledNs, long atNs, boolean succeeded) {}

  /** The operations up to the end of settling, in the order of their schedule, by subject. */
  public static SortedMap<String, List<Attempt>> attempts(Run run) {
    SortedMap<String, List<Attempt>> all = new TreeMap<>();
    BiConsumer<String, Attempt> add =
        (subject, attempt) -> {
          if (attempt.scheduledNs < run.settledNs()) {
            all.computeIfAbsent(subject, _ -> new ArrayList<>()).add(attempt);
          }
        };
    run.evidence()
        .of(Event.ApplicationCall.class)
        .forEach(call ->
            add.accept(
                "the application",
                new Attempt(call.scheduledNs(), call.atNs(), call.error().isEmpty())));
    if (all.isEmpty()) {
      for (Event.ClientOperation each : run.operations()) {
        if (each.path().equals(Run.PRIMARY) || each.path().equals(Run.REPLICAS)) {
          add.accept(
              each.path().equals(Run.PRIMARY) ? "the writers" : "the readers",
              new Attempt(each.scheduledNs(), each.atNs(), Run.isServed(each)));
        }
      }
    }
    all.values().forEach(list -> list.sort(Comparator.comparingLong(Attempt::scheduledNs)));
    return all;
  }

  /** Every period in which less than {@code share} of the operations succeeded after a fault. */
  public static List<Degradation> all(Run run, double share) {
    return attempts(run).entrySet().stream()
        .flatMap(each -> periods(run, each.getKey(), each.getValue(), share).stream())
        .toList();
  }

  /** Empty if service was never degraded after a fault. */
  public static Optional<Degradation> longest(Run run, double share) {
    return all(run, share).stream().max(Comparator.comparingLong(Degradation::lengthNs));
  }

  /** Present if service was degraded for twice as long as writes were out, and 3 s longer. */
  public static Optional<Degradation> beyondOutage(Run run) {
    long outNs = Outage.longest(run).map(Outage::lengthNs).orElse(Long.MAX_VALUE / 4);
    return longest(run, USUAL_SHARE)
        .filter(found -> found.lengthNs() > Math.max(2 * outNs, outNs + LEAST_EXCESS_NS));
  }

  private static List<Degradation> periods(
      Run run, String subject, List<Attempt> attempts, double share) {
    long spanNs = attempts.getLast().scheduledNs - attempts.getFirst().scheduledNs;
    int window =
        (int) Math.max(LEAST_WINDOW, attempts.size() * SECOND_NS / Math.max(SECOND_NS, spanNs));
    int tolerated = (int) Math.floor(window * (1 - share) + 1e-9);
    int[] failures =
        IntStream.range(0, attempts.size()).filter(i -> !attempts.get(i).succeeded).toArray();
    List<Degradation> periods = new ArrayList<>();
    int first = -1;
    int last = -1;
    // Each run of one failure more than tolerated that fits into a window is degraded.
    for (int i = 0; i + tolerated < failures.length; i++) {
      if (failures[i + tolerated] - failures[i] < window) {
        if (first >= 0 && failures[i] - last >= window) {
          period(run, subject, attempts, first, last, window).ifPresent(periods::add);
          first = -1;
        }
        first = first < 0 ? failures[i] : first;
        last = failures[i + tolerated];
      }
    }
    if (first >= 0) {
      period(run, subject, attempts, first, last, window).ifPresent(periods::add);
    }
    return periods;
  }

  /** Service counts as restored only if a whole window follows. */
  private static Optional<Degradation> period(
      Run run, String subject, List<Attempt> attempts, int first, int last, int window) {
    long beganNs = onsetNs(attempts, first);
    boolean restored = last + window < attempts.size();
    long toNs = restored ? attempts.get(last + 1).atNs : attempts.get(last).scheduledNs;
    // A switchover or a command has its effect before it is marked as applied.
    Optional<Long> fault =
        run.faults().stream()
            .filter(span -> span.askedNs() <= beganNs)
            .reduce((_, later) -> later)
            .map(span -> span.startNs() <= beganNs ? span.startNs() : span.askedNs())
            .or(() -> run.firstFaultNs().filter(at -> at <= toNs));
    return fault.map(fromNs -> {
      long sinceNs = Math.min(fromNs, attempts.get(first).scheduledNs);
      List<Attempt> during =
          attempts.subList(0, last + 1).stream()
              .filter(each -> each.scheduledNs >= sinceNs)
              .toList();
      return new Degradation(
          subject,
          fromNs,
          Math.max(fromNs, toNs),
          restored,
          (int) during.stream().filter(each -> !each.succeeded).count(),
          during.size());
    });
  }

  /**
   * An operation that hangs fails long after its cause, which came when earlier ones ceased to
   * succeed.
   */
  private static long onsetNs(List<Attempt> attempts, int firstFailed) {
    Attempt failed = attempts.get(firstFailed);
    long servedNs = firstFailed == 0 ? 0 : attempts.get(firstFailed - 1).atNs;
    return Math.min(failed.atNs, Math.max(failed.scheduledNs, servedNs) + ONSET_SLACK_NS);
  }

  public long lengthNs() {
    return toNs - fromNs;
  }

  /** The sentence for readers of a run whose outage of writes was much shorter. */
  public String warning() {
    return "Service was degraded for %s%s, much longer than writes were out: %d of %d operations of %s failed."
        .formatted(
            restored ? "" : "at least ", DurationText.of(lengthNs()), failed, scheduled, subject);
  }
}
