package dev.ordeal.analysis;

import dev.ordeal.evidence.ClientOutcome;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.evidence.OperationKind;
import dev.ordeal.evidence.Range;
import dev.ordeal.evidence.Views;
import java.util.List;
import java.util.function.Function;

/** The acknowledged writes that are known to be missing at the end of a run. */
public final class LostWrites {

  private static final Function<Evidence, List<Event.ClientOperation>> OF_CLIENTS =
      LostWrites::missingAppends;

  private LostWrites() {}

  /** The appends of Ordeal's clients, in the order of their acknowledgement. */
  public static List<Event.ClientOperation> ofClients(Run run) {
    return run.evidence().once(OF_CLIENTS);
  }

  private static List<Event.ClientOperation> missingAppends(Evidence evidence) {
    Run run = Run.of(evidence);
    return FinalLeaderRows.of(run)
        .map(held ->
            Views.sort(
                Views.filter(
                    run.operations(),
                    each ->
                        each.kind() == OperationKind.APPEND
                            && each.outcome() == ClientOutcome.OK
                            && held.knows(each)
                            && !held.has(each)),
                Event::atNs))
        .orElse(List.of());
  }

  /** The calls of the user's application. */
  public static List<Event.ApplicationCall> ofApplication(Run run) {
    return run.evidence()
        .of(Event.ApplicationRows.class)
        .findFirst()
        .map(rows ->
            Views.filter(
                run.evidence().list(Event.ApplicationCall.class),
                call ->
                    call.error().isEmpty() && !Range.anyContains(rows.present(), call.number())))
        .orElse(List.of());
  }
}
