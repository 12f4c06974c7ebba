package dev.ordeal.analysis;

import dev.ordeal.evidence.ClientOutcome;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.OperationKind;
import java.util.Comparator;
import java.util.List;

/** The acknowledged writes that are known to be missing at the end of a run. */
public final class LostWrites {

  private LostWrites() {}

  /** The appends of Ordeal's clients, in the order of their acknowledgement. */
  public static List<Event.ClientOperation> ofClients(Run run) {
    return HeldAtTheEnd.of(run).stream()
        .flatMap(held ->
            run.operations().stream()
                .filter(each ->
                    each.kind() == OperationKind.APPEND && each.outcome() == ClientOutcome.OK)
                .filter(append -> held.knows(append) && !held.has(append)))
        .sorted(Comparator.comparingLong(Event.ClientOperation::atNs))
        .toList();
  }

  /** The calls of the user's application. */
  public static List<Event.ApplicationCall> ofApplication(Run run) {
    return run.evidence()
        .of(Event.ApplicationRows.class)
        .limit(1)
        .flatMap(rows ->
            run.evidence()
                .of(Event.ApplicationCall.class)
                .filter(call -> call.error().isEmpty())
                .filter(call ->
                    rows.present().stream().noneMatch(range -> range.contains(call.number()))))
        .toList();
  }
}
