package dev.ordeal.certify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.certificate.FileKind;
import dev.ordeal.certificate.TestedFile;
import org.junit.jupiter.api.Test;

class TakenOverFilesTest {
  private static boolean areSame(String heading) {
    return TakenOverFiles.areSameIn(file(heading + "nodes: 2\n"), file(heading + "nodes: 3\n"));
  }

  private static TestedFile file(String text) {
    return TestedFile.of(FileKind.CONFIGURATION, "own" + TakenOverFiles.SUFFIX, text);
  }

  @Test
  void texts_from_the_same_configuration_file_are_the_same() {
    assertThat(areSame("# With the settings of patroni.yml, SHA-256 " + "0".repeat(64) + "\n"))
        .isTrue();
  }

  @Test
  void different_observations_of_a_draft_are_not() {
    assertThat(areSame("")).isFalse();
  }
}
