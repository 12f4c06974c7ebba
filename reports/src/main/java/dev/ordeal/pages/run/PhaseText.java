package dev.ordeal.pages.run;

import dev.ordeal.analysis.Outage;
import dev.ordeal.analysis.Run;
import dev.ordeal.analysis.Takeovers;
import dev.ordeal.checks.Figure;
import dev.ordeal.evidence.Event;
import java.util.Optional;

/**
 * Explains the phases of an outage to readers who do not know their names.
 *
 * @param detectionEnd the event that ended the detection phase
 * @param router what leads clients to the leader
 */
record PhaseText(String detectionEnd, String router) {
  private PhaseText(String detectionEnd) {
    this(detectionEnd, "proxy");
  }

  static PhaseText of(Run run, Optional<Outage> outage) {
    if (!run.evidence().list(Event.KubernetesChange.class).isEmpty()) {
      return new PhaseText(
          "the old primary was no longer named as the primary in Kubernetes", "Service");
    }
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
      case "routing" -> "the " + router + " routed to the new leader";
      case "client" -> "a client's write succeeded again";
      default -> phase + " ended";
    };
  }
}
