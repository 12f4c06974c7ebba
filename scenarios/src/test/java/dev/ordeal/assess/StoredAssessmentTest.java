package dev.ordeal.assess;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Test;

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
}
