package dev.ordeal.pages.run;

/** Explains the phases of an outage to readers who do not know their names. */
final class PhaseText {
  private PhaseText() {}

  /** The event that ends the phase, after the word “until”. */
  static String end(String phase) {
    return switch (phase) {
      case "detection" -> "the old leader's key expired or was released";
      case "election" -> "a new leader was elected";
      case "promotion" -> "the new leader accepted writes";
      case "routing" -> "the proxy routed to the new leader";
      case "client" -> "a client's write succeeded again";
      default -> phase + " ended";
    };
  }
}
