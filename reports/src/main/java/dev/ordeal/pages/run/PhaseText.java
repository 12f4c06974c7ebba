package dev.ordeal.pages.run;

import dev.ordeal.analysis.Outage;
import dev.ordeal.analysis.Run;
import dev.ordeal.analysis.Takeovers;
import dev.ordeal.checks.Figure;
import java.util.Optional;

/**
 * Explains the phases of an outage to readers who do not know their names.
 *
 * @param ttl of the leader key in seconds, if the run recorded it
 * @param byBallot whether the outage ended by a fast failover
 */
record PhaseText(Optional<Double> ttl, boolean byBallot) {
  static PhaseText of(Run run, Optional<Outage> outage) {
    return new PhaseText(
        Optional.ofNullable(run.evidence().run().agentTiming().get("ttl")),
        outage.filter(found -> Takeovers.ended(run, found)).isPresent());
  }

  /** The event that ends the phase, after the word “until”. */
  String end(String phase) {
    return switch (phase) {
      case "detection" ->
          byBallot
              ? "the standbys had voted to replace the leader"
              : "the old leader's key expired or was released" + expiry();
      case "election" -> "a new leader was elected";
      case "promotion" -> "the new leader accepted writes";
      case "routing" -> "the proxy routed to the new leader";
      case "client" -> "a client's write succeeded again";
      default -> phase + " ended";
    };
  }

  /** Explains why the key of an unresponsive leader remains for a while. */
  private String expiry() {
    return ttl.map(seconds -> new Figure("", seconds, "s").text())
        .map("; the key expires %s after its last renewal"::formatted)
        .orElse("");
  }
}
