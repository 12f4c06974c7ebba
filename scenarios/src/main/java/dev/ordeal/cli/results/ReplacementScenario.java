package dev.ordeal.cli.results;

import dev.ordeal.evidence.RunDescription;
import dev.ordeal.evidence.Sha256;
import dev.ordeal.language.Scenario;
import dev.ordeal.language.ScenarioSecrets;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A scenario by whose promises a stored run is judged again, in place of its own.
 *
 * @param sha256 the hash of its text
 * @param original the hash of the run scenario
 */
public record ReplacementScenario(Path file, String sha256, String original) {
  /**
   * Empty if {@code scenario} is the one that was run. Line ends and the file's encoding are
   * ignored, since a run stores the hash of the text.
   */
  static Optional<ReplacementScenario> of(Path file, Scenario scenario, RunDescription run)
      throws IOException {
    String original = run.scenarioSha256();
    byte[] text = ScenarioSecrets.removedFrom(scenario.text()).getBytes(StandardCharsets.UTF_8);
    return Sha256.matches(original, text) || Sha256.matches(original, Files.readAllBytes(file))
        ? Optional.empty()
        : Optional.of(new ReplacementScenario(file, Sha256.of(text), original));
  }

  /** The error if the scenario was changed and {@code --scenario} was not given. */
  String changedError() {
    return "%s:1:1: the file was changed after the run (SHA-256 %s, expected %s);"
            .formatted(file, Sha256.brief(sha256), Sha256.brief(original))
        + " restore it, or use --scenario FILE to judge by other promises";
  }

  /** The note below a verdict that it gave. */
  public String note() {
    return "Judged by another scenario: %s (SHA-256 %s; the run used %s)."
        .formatted(file, Sha256.brief(sha256), Sha256.brief(original));
  }
}
