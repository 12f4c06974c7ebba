package dev.ordeal.pages.run;

import dev.ordeal.analysis.Outage;
import dev.ordeal.analysis.Run;
import dev.ordeal.analysis.Takeovers;
import dev.ordeal.checks.Figure;
import java.util.Optional;

/**
 * Explains the phases of an outage to readers who do not know their names.
 *
 * @param detectionEnd the event that ended the detection phase
 */
record PhaseText(String detectionEnd) {
  static PhaseText of(Run run, Optional<Outage> outage) {
    Optional<Takeovers.Kind> takeover = outage.flatMap(each -> Takeovers.during(run, each));
    if (takeover.isEmpty()) {
      return withFreeKey(Optional.ofNullable(run.evidence().run().agentTiming().get("ttl")));
    }
    return new PhaseText(
        takeover.get() == Takeovers.Kind.FAST_FAILOVER
            ? "the standbys had voted to replace the leader"
            : "the leader key passed to another node");
  }

  /**
   * @param ttl of the leader key in seconds, if the run recorded it
   */
  static PhaseText withFreeKey(Optional<Double> ttl) {
    return new PhaseText(
        "the old leader's key expired or was released"
            + ttl.map(seconds -> new Figure("", seconds, "s").text())
                .map("; the key expires %s after its last renewal"::formatted)
                .orElse(""));
  }

  /** The event that ends the phase, after the word “until”. */
  String end(String phase) {
    return switch (phase) {
      case "detection" -> detectionEnd;
      case "election" -> "a new leader was elected";
      case "promotion" -> "the new leader accepted writes";
      case "routing" -> "the proxy routed to the new leader";
      case "client" -> "a client's write succeeded again";
      default -> phase + " ended";
    };
  }
}
