package dev.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.assess.Assessment;
import dev.ordeal.assess.PlantedWeakness;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The cluster into which {@link RuleProofs} plants its weaknesses has none. */
@Tag("container")
@Tag("full")
@Tag("alone")
class AssessSoundClusterIT {
  @Test
  void it_meets_its_objective_and_no_outage_exceeds_its_worst_case(
      @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) throws IOException {
    var called =
        RuleProofs.assess(
            folder, PlantedWeakness.writeSound(folder), List.of("--rto=45s", "--rpo=0"));
    Assessment result = AssessCommandTest.result(called);

    assertThat(called.exitCode()).as(called.error()).isZero();
    assertThat(result.weaknesses()).isEmpty();
    assertThat(result.results())
        .as(called.error())
        .hasSize(9)
        .allMatch(each -> each.remarks().isEmpty());
  }
}
