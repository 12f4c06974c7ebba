package dev.ordeal.analysis;

import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.evidence.Views;
import dev.ordeal.world.DurationText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * The degraded service that followed one fault.
 *
 * <p>Service is that of the user's application if the run has one; otherwise that of Ordeal's
 * writers and readers, each on their own. It is degraded wherever too few of the operations of one
 * second, and at least 20, succeeded, or none did for a second. Such a period lasts from its first
 * failure to the first success after its last one.
 *
 * @param subject {@code the application}, {@code the writers} or {@code the readers}
 * @param fromNs the start of the first period
 * @param toNs the end of the last period
 * @param lengthNs the length of the periods, without the healthy time between them
 * @param restored false if it lasted until the end of the run
 * @param failed how many operations failed in the periods
 */
public record Degradation(
    String subject,
    CausingFault cause,
    long fromNs,
    long toNs,
    long lengthNs,
    boolean restored,
    int failed,
    int scheduled) {
  /** The default for the share of operations that must succeed. */
  public static final double USUAL_SHARE = 0.95;

  /** The subject of reads through the replica port. */
  public static final String READERS = "the readers";

  /** The fewest operations from which a share is computed. */
  public static final int LEAST_WINDOW = 20;

  private static final long SECOND_NS = 1_000_000_000;
  private static final long ONSET_SLACK_NS = SECOND_NS / 4;
  private static final long LEAST_EXCESS_NS = 3 * SECOND_NS;

  private static final Function<Evidence, SortedMap<String, List<Attempt>>> ATTEMPTS =
      Degradation::bySubject;

  /** One operation on an open-loop schedule. */
  public record Attempt(long scheduledNs, long atNs, boolean succeeded) {}

  /** The operations up to the end of settling, in the order of their schedule, by subject. */
  public static SortedMap<String, List<Attempt>> attempts(Run run) {
    return run.evidence().once(ATTEMPTS);
  }

  private static SortedMap<String, List<Attempt>> bySubject(Evidence evidence) {
    long settledNs = Run.of(evidence).settledNs();
    SortedMap<String, List<Attempt>> all = new TreeMap<>();
    BiConsumer<String, List<Attempt>> add =
        (subject, attempts) -> {
          List<Attempt> judged = Views.filter(attempts, each -> each.scheduledNs < settledNs);
          if (!judged.isEmpty()) {
            all.put(subject, Views.sort(judged, Attempt::scheduledNs));
          }
        };
    add.accept(
        "the application",
        Views.map(
            evidence.list(Event.ApplicationCall.class),
            call -> new Attempt(call.scheduledNs(), call.atNs(), call.error().isEmpty())));
    if (all.isEmpty()) {
      var byPath =
          Views.group(evidence.list(Event.ClientOperation.class), Event.ClientOperation::path);
      Function<Event.ClientOperation, Attempt> attempt =
          each -> new Attempt(each.scheduledNs(), each.atNs(), Run.isServed(each));
      add.accept("the writers", Views.map(byPath.getOrDefault(Run.PRIMARY, List.of()), attempt));
      add.accept(READERS, Views.map(byPath.getOrDefault(Run.REPLICAS, List.of()), attempt));
    }
    return Collections.unmodifiableSortedMap(all);
  }

  /**
   * One for each subject and fault after which less than {@code share} of the operations succeeded.
   */
  public static List<Degradation> all(Run run, double share) {
    return attempts(run).entrySet().stream()
        .flatMap(each -> periods(run, each.getKey(), each.getValue(), share).stream())
        .toList();
  }

  /** Present if service was degraded for twice as long as writes were out, and 3 s longer. */
  public static Optional<Degradation> beyondOutage(Run run) {
    long outNs = Outage.longest(run).map(Outage::lengthNs).orElse(Long.MAX_VALUE / 4);
    return all(run, USUAL_SHARE).stream()
        .max(Comparator.comparingLong(Degradation::lengthNs))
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
    int inARowSince = 0;
    for (int i = 0; i < failures.length; i++) {
      int failure = failures[i];
      if (i == 0 || failures[i - 1] != failure - 1) {
        inARowSince = failure;
      }
      boolean tooMany = i >= tolerated && failure - failures[i - tolerated] < window;
      if (tooMany
          || attempts.get(failure).scheduledNs - attempts.get(inARowSince).scheduledNs
              >= SECOND_NS) {
        int since = tooMany ? failures[i - tolerated] : inARowSince;
        if (first >= 0 && since - last >= window) {
          addPeriod(run, subject, attempts, first, last, window, periods);
          first = -1;
        }
        first = first < 0 ? since : first;
        last = failure;
      }
    }
    if (first >= 0) {
      addPeriod(run, subject, attempts, first, last, window, periods);
    }
    return periods;
  }

  /** Service counts as restored only if a whole window follows. */
  private static void addPeriod(
      Run run,
      String subject,
      List<Attempt> attempts,
      int first,
      int last,
      int window,
      List<Degradation> periods) {
    boolean restored = last + window < attempts.size();
    long endNs = restored ? attempts.get(last + 1).atNs : attempts.get(last).scheduledNs;
    long onsetNs = onsetNs(attempts, first);
    if (run.firstFaultNs().filter(at -> at <= Math.max(onsetNs, endNs)).isEmpty()) {
      return;
    }
    var cause = CausingFault.of(run, onsetNs, periods.isEmpty() ? 0 : periods.getLast().toNs);
    long fromNs = Math.max(cause.atNs(), attempts.get(first).scheduledNs);
    long toNs = Math.max(fromNs, endNs);
    List<Attempt> during = attempts.subList(first, last + 1);
    int failed = (int) during.stream().filter(each -> !each.succeeded).count();
    var period =
        new Degradation(
            subject, cause, fromNs, toNs, toNs - fromNs, restored, failed, during.size());
    boolean isRelapse = !periods.isEmpty() && periods.getLast().cause.fault().equals(cause.fault());
    periods.add(isRelapse ? periods.removeLast().with(period) : period);
  }

  private Degradation with(Degradation relapse) {
    return new Degradation(
        subject,
        cause,
        fromNs,
        relapse.toNs,
        lengthNs + relapse.lengthNs,
        relapse.restored,
        failed + relapse.failed,
        scheduled + relapse.scheduled);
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

  /** The time from the fault until service was back and stayed so. */
  public long recoveryNs() {
    return toNs - cause.atNs();
  }

  /** The sentence for readers of a run whose outage of writes was much shorter. */
  public String warning() {
    return "Service was degraded for %s%s, much longer than writes were out: %d of %d operations of %s failed."
        .formatted(
            restored ? "" : "at least ", DurationText.of(lengthNs()), failed, scheduled, subject);
  }
}
