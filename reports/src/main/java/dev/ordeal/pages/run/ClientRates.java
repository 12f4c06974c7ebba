package dev.ordeal.pages.run;

import dev.ordeal.evidence.ClientOutcome;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Evidence;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * How many operations of clients were answered over time, counted in intervals.
 *
 * @param edges the ends of the intervals in seconds, one more than there are counts
 * @param succeeded the successful operations of each interval
 * @param failed all others
 */
record ClientRates(List<Double> edges, List<Integer> succeeded, List<Integer> failed) {
  ClientRates {
    edges = List.copyOf(edges);
    succeeded = List.copyOf(succeeded);
    failed = List.copyOf(failed);
  }

  /**
   * Counts operations.
   *
   * @param edges the ends of the intervals, as from {@link Intervals}
   */
  static ClientRates of(
      List<Event.ClientOperation> operations,
      Predicate<Event.ClientOperation> counted,
      double[] edges) {
    return of(
        operations.stream().filter(counted),
        operation -> operation.outcome() == ClientOutcome.OK,
        edges);
  }

  /** Counts the calls of the user's application. */
  static ClientRates ofApplication(Evidence evidence, double[] edges) {
    return of(evidence.of(Event.ApplicationCall.class), call -> call.error().isEmpty(), edges);
  }

  private static <T extends Event> ClientRates of(
      Stream<T> events, Predicate<T> isSuccess, double[] edges) {
    int[] succeeded = new int[edges.length - 1];
    int[] failed = new int[edges.length - 1];
    events.forEach(
        each -> (isSuccess.test(each) ? succeeded : failed)[interval(edges, each.atNs() / 1e9)]++);
    return new ClientRates(
        Arrays.stream(edges).boxed().toList(),
        Arrays.stream(succeeded).boxed().toList(),
        Arrays.stream(failed).boxed().toList());
  }

  private static int interval(double[] edges, double at) {
    int found = Arrays.binarySearch(edges, at);
    int interval = found >= 0 ? found : -found - 2;
    return Math.clamp(interval, 0, edges.length - 2);
  }
}
