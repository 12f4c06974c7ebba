package dev.ordeal.cli.results;

import dev.ordeal.evidence.RunDescription;
import dev.ordeal.evidence.Sha256;
import dev.ordeal.language.Scenario;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A scenario used to judge a run that was played with another one.
 *
 * @param sha256 the hash of its text
 * @param played the hash of the played scenario
 */
public record ReplacementScenario(Path file, String sha256, String played) {
  /**
   * Empty if {@code scenario} is the one that was played. Line ends and the file's encoding are
   * ignored, since a run stores the hash of the text.
   */
  static Optional<ReplacementScenario> of(Path file, Scenario scenario, RunDescription run)
      throws IOException {
    String played = run.scenarioSha256();
    byte[] text = scenario.text().getBytes(StandardCharsets.UTF_8);
    return Sha256.fits(played, text) || Sha256.fits(played, Files.readAllBytes(file))
        ? Optional.empty()
        : Optional.of(new ReplacementScenario(file, Sha256.of(text), played));
  }

  /** The error if the scenario was changed and {@code --scenario} was not given. */
  String refused() {
    return "%s:1:1: it was changed after the run: its SHA-256 is %s, that of the run is %s;"
            .formatted(file, Sha256.brief(sha256), Sha256.brief(played))
        + " --scenario FILE judges by another scenario";
  }

  /** The note below a verdict that it gave. */
  public String words() {
    return "Judged by another scenario than that of the run: %s (SHA-256 %s, that of the run %s)."
        .formatted(file, Sha256.brief(sha256), Sha256.brief(played));
  }
}
