package dev.ordeal.assess;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.assess.failures.FailureResult;
import dev.ordeal.evidence.StoredJson;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Users keep assessments as baselines. */
class StoredAssessmentTest {
  @Test
  void the_first_format_is_read_whole() throws Exception {
    Path file =
        Path.of(
            Objects.requireNonNull(
                    getClass().getResource("/formats/assessment-1/" + Assessment.FILE))
                .toURI());
    assertThat(Assessment.read(file).json()).isEqualTo(Files.readString(file).strip());
  }

  @Test
  void the_second_format_has_lower_bounds() throws Exception {
    Path file =
        Path.of(
            Objects.requireNonNull(
                    getClass().getResource("/formats/assessment-2/" + Assessment.FILE))
                .toURI());
    Assessment read = Assessment.read(file);
    assertThat(read.json()).isEqualTo(Files.readString(file).strip());
    assertThat(AssessmentTables.cells(read.results().getFirst()))
        .contains("at least 22.2 s", "at least 50");
  }

  @Test
  void the_third_format_has_the_review_the_change_and_earlier_assessments() throws Exception {
    Path file =
        Path.of(
            Objects.requireNonNull(
                    getClass().getResource("/formats/assessment-3/" + Assessment.FILE))
                .toURI());
    Assessment read = Assessment.read(file);
    assertThat(read.json()).isEqualTo(Files.readString(file).strip());
    assertThat(read.forecasts().getFirst().worstCase()).hasValue(49.0);
    assertThat(read.change().orElseThrow().command()).contains("failsafe_mode=true");
    assertThat(read.series().orElseThrow().earlier()).hasSize(1);
  }

  @Test
  void a_gap_that_only_a_remark_states_is_read(@TempDir Path folder) throws Exception {
    Path file =
        Path.of(
            Objects.requireNonNull(
                    getClass().getResource("/formats/assessment-1/" + Assessment.FILE))
                .toURI());
    var older = StoredJson.INDENTED.readTree(Files.readString(file));
    older.withArray("/results/0/remarks").add("inconclusive: No fault was applied.");
    Files.writeString(folder.resolve(Assessment.FILE), older.toString());

    assertThat(Assessment.read(file).results().getFirst().gap()).isEmpty();
    assertThat(Assessment.read(folder).results().getFirst().gap())
        .contains(FailureResult.Gap.OTHER);
  }
}
