package dev.ordeal.pages.run;

import dev.ordeal.analysis.LostWrites;
import dev.ordeal.analysis.Run;
import dev.ordeal.evidence.ClientOutcome;
import dev.ordeal.evidence.Event;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * How many operations of clients were answered over time, counted in intervals.
 *
 * @param edges the ends of the intervals in seconds, one more than there are counts
 * @param succeeded the successful operations of each interval, without the lost ones
 * @param lost the acknowledged writes that were missing at the end
 * @param failed all others
 */
record ClientRates(
    List<Double> edges, List<Integer> succeeded, List<Integer> lost, List<Integer> failed) {

  /**
   * Counts operations.
   *
   * @param edges the ends of the intervals, as from {@link Intervals}
   */
  static ClientRates of(Run run, Predicate<Event.ClientOperation> counted, double[] edges) {
    return of(
        run.operations().stream().filter(counted),
        operation -> operation.outcome() == ClientOutcome.OK,
        LostWrites.ofClients(run).stream().filter(counted),
        edges);
  }

  /** Counts the calls of the user's application. */
  static ClientRates ofApplication(Run run, double[] edges) {
    return of(
        run.evidence().of(Event.ApplicationCall.class),
        call -> call.error().isEmpty(),
        LostWrites.ofApplication(run).stream(),
        edges);
  }

  private static <T extends Event> ClientRates of(
      Stream<T> events, Predicate<T> isSuccess, Stream<T> missing, double[] edges) {
    int[] succeeded = new int[edges.length - 1];
    int[] lost = new int[edges.length - 1];
    int[] failed = new int[edges.length - 1];
    events.forEach(each -> {
      int[] counts = isSuccess.test(each) ? succeeded : failed;
      counts[interval(edges, each.atNs() / 1e9)]++;
    });
    missing.forEach(each -> {
      int interval = interval(edges, each.atNs() / 1e9);
      succeeded[interval]--;
      lost[interval]++;
    });
    return new ClientRates(
        Arrays.stream(edges).boxed().toList(),
        Arrays.stream(succeeded).boxed().toList(),
        Arrays.stream(lost).boxed().toList(),
        Arrays.stream(failed).boxed().toList());
  }

  private static int interval(double[] edges, double at) {
    int found = Arrays.binarySearch(edges, at);
    int interval = found >= 0 ? found : -found - 2;
    return Math.clamp(interval, 0, edges.length - 2);
  }
}
