package dev.ordeal.analysis;

import dev.ordeal.evidence.Event;

/** Names the stages of a fault in output; their names in the evidence are those of the enum. */
public final class FaultMarkText {
  /** The detail of a command's last mark if its {@code undo} has run. */
  public static final String UNDONE = "undone";

  private FaultMarkText() {}

  public static String of(Event.FaultMarked marked) {
    boolean isCommand = marked.fault().equals("exec") || marked.fault().equals("sql");
    return switch (marked.mark()) {
      case ASKED -> "requested";
      case APPLIED -> "applied";
      case SEEN_TO_BITE -> "took effect";
      case HEALED -> isCommand && !marked.words().equals(UNDONE) ? "ended without undo" : "healed";
      case FAILED -> "failed";
    };
  }
}
