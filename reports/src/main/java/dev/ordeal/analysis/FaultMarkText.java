package dev.ordeal.analysis;

import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Event.FaultMarked.Reason;

/** Names the stages of a fault in output; their names in the evidence are those of the enum. */
public final class FaultMarkText {
  private FaultMarkText() {}

  public static String of(Event.FaultMarked marked) {
    boolean isCommand = marked.fault().equals("exec") || marked.fault().equals("sql");
    return switch (marked.mark()) {
      case ASKED -> "requested";
      case APPLIED -> "applied";
      case SEEN_TO_BITE -> "took effect";
      case HEALED -> isCommand && !marked.has(Reason.UNDONE) ? "ended without undo" : "healed";
      case FAILED -> "failed";
    };
  }
}
