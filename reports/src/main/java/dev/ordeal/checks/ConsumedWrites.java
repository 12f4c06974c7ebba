package dev.ordeal.checks;

import dev.ordeal.analysis.FinalLeaderRows;
import dev.ordeal.analysis.Run;
import dev.ordeal.evidence.ClientOutcome;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.OperationKind;
import dev.ordeal.evidence.Views;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/**
 * The writes that the consumer of a logical slot should receive.
 *
 * @param last the consumer's final state
 * @param present the appends that were sent after its first read, were acknowledged, and are in
 *     {@code held}
 */
record ConsumedWrites(
    Event.ConsumerState last, FinalLeaderRows held, List<Event.ClientOperation> present) {
  /** Notes the gaps; empty if they leave nothing to judge. */
  static Optional<ConsumedWrites> of(Run run, Findings findings) {
    List<Event.ConsumerState> states = run.evidence().list(Event.ConsumerState.class);
    Optional<Event.ConsumerState> first =
        states.stream().filter(state -> state.error().isEmpty()).findFirst();
    Optional<FinalLeaderRows> held = FinalLeaderRows.of(run);
    if (first.isEmpty() || held.isEmpty()) {
      findings.gap(
          first.isEmpty()
              ? "The consumer could never read its slot"
                  + states.stream()
                      .flatMap(state -> state.error().stream())
                      .reduce((_, last) -> last)
                      .map(
                          " (error %s); check the setting `slots` and `wal_level: logical`"
                              ::formatted)
                      .orElse("")
              : "No node held the leader key at the end of the run");
      return Optional.empty();
    }
    List<Event.ClientOperation> acknowledged =
        Views.filter(
            run.operations(),
            o ->
                o.kind() == OperationKind.APPEND
                    && o.outcome() == ClientOutcome.OK
                    && o.sentNs() >= first.get().atNs());
    if (!acknowledged.stream().allMatch(held.get()::knows)) {
      findings.gap("Not all rows on " + held.get().leader() + " were read at the end of the run");
    }
    return Optional.of(
        new ConsumedWrites(
            states.getLast(), held.get(), Views.filter(acknowledged, held.get()::has)));
  }

  /**
   * Those that it has not received, although it has received one that was sent later, or a later
   * read has found nothing.
   */
  List<Event.ClientOperation> passed(Run run, Predicate<Event.ClientOperation> isReceived) {
    long reachedNs =
        LongStream.concat(
                present.stream().filter(isReceived).mapToLong(Event.ClientOperation::sentNs),
                run.evidence().of(Event.ConsumerIdle.class).mapToLong(Event.ConsumerIdle::askedNs))
            .max()
            .orElse(0);
    return Views.filter(present, o -> !isReceived.test(o) && o.atNs() < reachedNs);
  }
}
