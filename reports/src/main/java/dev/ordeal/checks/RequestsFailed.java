package dev.ordeal.checks;

import dev.ordeal.analysis.Run;
import dev.ordeal.evidence.ErrorCodes;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Phase;
import dev.ordeal.evidence.Views;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Holds if at most {@code atMost} requests failed, from the first step to the end of settling.
 * Requests are the operations through the route, the calls of an application, and the queries of
 * idle clients that lost their sessions. One that found no free client has failed too.
 *
 * <p>Inconclusive if fewer than 100 requests were scheduled in that time. Requests that ended after
 * a fault could not be healed do not count.
 */
public record RequestsFailed(long atMost) implements Check {
  private static final long LEAST_REQUESTS = 100;
  private static final int MOST_ERRORS = 3;

  private record Request(long scheduledNs, long endedNs, Optional<String> error) {}

  @Override
  public String bound() {
    return CheckText.between(0, atMost);
  }

  @Override
  public Verdict judge(Run run) {
    var findings = new Findings(this, run);
    long from = run.startOf(Phase.FAULTS).orElse(0L);
    long to = run.settledNs();
    long unhealed = run.unhealedNs().orElse(Long.MAX_VALUE);
    List<Request> scheduled =
        Views.filter(
            requests(run),
            each -> from <= each.scheduledNs && each.scheduledNs < to && each.endedNs < unhealed);
    List<Request> failed = Views.filter(scheduled, each -> each.error.isPresent());
    findings.needAtLeast(LEAST_REQUESTS, scheduled.size(), "requests were scheduled");
    findings.harm("requests failed", failed.size(), "1");
    findings.figure("requests", scheduled.size(), "1");
    String sentence = "%d of %d requests failed".formatted(failed.size(), scheduled.size());
    if (failed.size() > atMost) {
      LongSummaryStatistics times =
          failed.stream().mapToLong(Request::scheduledNs).summaryStatistics();
      // A request may have waited for a free client long before its failure.
      long endNs = failed.stream().mapToLong(Request::endedNs).max().orElseThrow();
      findings.violation(
          "%s, scheduled %s: %s"
              .formatted(sentence, CheckText.from(times.getMin(), times.getMax()), errors(failed)),
          List.of(),
          times.getMin(),
          endNs);
    }
    return findings.verdict(sentence);
  }

  private static List<Request> requests(Run run) {
    return Views.concat(
        Views.map(
            Views.filter(
                run.operations(),
                o -> o.path().equals(Run.PRIMARY) || o.path().equals(Run.REPLICAS)),
            o ->
                new Request(
                    o.scheduledNs(),
                    o.atNs(),
                    Run.isServed(o)
                        ? Optional.empty()
                        : o.error().or(() -> Optional.of("unknown")))),
        Views.concat(
            Views.map(
                run.evidence().list(Event.ApplicationCall.class),
                call -> new Request(call.scheduledNs(), call.atNs(), call.error())),
            Views.map(
                run.evidence().list(Event.ClientInterrupted.class),
                idle -> new Request(idle.failedNs(), idle.failedNs(), Optional.of(idle.error())))));
  }

  /** The most frequent ones. */
  private static String errors(List<Request> failed) {
    return failed.stream()
        .collect(
            Collectors.groupingBy(
                each -> each.error.orElseThrow(), TreeMap::new, Collectors.counting()))
        .entrySet()
        .stream()
        .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
        .limit(MOST_ERRORS)
        .map(each ->
            each.getValue()
                + (each.getKey().equals(Event.ClientOperation.NOT_SENT)
                    ? " found no free client within `queue-limit`"
                    : " with the error " + ErrorCodes.explained(each.getKey())))
        .collect(Collectors.joining(", "));
  }
}
