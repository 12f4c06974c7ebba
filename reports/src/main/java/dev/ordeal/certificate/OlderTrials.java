package dev.ordeal.certificate;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Adds the typed fields to a stored {@link TrialRecord} of a release that stated those facts only
 * in words. Signatures cover the stored bytes, which stay as they are.
 */
public final class OlderTrials {
  private static final String COMPLETED = "completed";

  private OlderTrials() {}

  /** Changes {@code stored} before it is converted to its record. */
  public static void upgrade(JsonNode stored) {
    if (stored instanceof ObjectNode trial && !trial.has(COMPLETED)) {
      trial.put(
          COMPLETED,
          !trial.path("promises").isEmpty()
              && !trial.path("words").asString("").startsWith("story: "));
    }
  }
}
