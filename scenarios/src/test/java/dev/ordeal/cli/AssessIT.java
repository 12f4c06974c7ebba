package dev.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.ordeal.assess.Assessment;
import dev.ordeal.assess.PlantedWeakness;
import dev.ordeal.assess.advice.Weakness;
import dev.ordeal.yaml.Scalars;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Under Patroni, from the two files that a user has. */
@Tag("container")
@Tag("full")
@Tag("alone")
class AssessIT {
  static final String OF_REPLICATION = ".*(SYNCHRONOUS|COMMITS|REWIND|FAILSAFE).*";

  /** Two other classes share the weaknesses, so that each fits into a shard. */
  static void assertNamedAndCured(PlantedWeakness planted, Path folder) throws IOException {
    planted.writeInto(folder);
    var called = assess(folder, "--only=" + planted.failure, "--rto=" + planted.rto);
    Assessment result = AssessCommandTest.result(called);
    assertThat(result.weaknesses())
        .as(called.error())
        .extracting(Weakness::rule, Weakness::confirmed)
        .containsExactly(tuple(Scalars.word(planted), true));
    assertThat(result.advised()).as(called.error()).allMatch(each -> each.harms().isEmpty());
  }

  /** Under a frozen agent the old primary loses its standbys, and so cannot commit. */
  @Test
  void a_sound_configuration_fails_only_with_a_full_disk(
      @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) throws IOException {
    PlantedWeakness.write(folder);
    var called = assess(folder, "--rto=40s", "--no-proof");
    assertThat(AssessCommandTest.result(called).weaknesses())
        .as(called.error())
        .extracting(Weakness::rule)
        .containsExactly("unwatched-disk-space");
  }

  private static Called assess(Path folder, String one, String other) {
    return Called.with(
        "assess",
        folder + "/patroni.yml",
        folder + "/haproxy.cfg",
        "--rpo=0",
        "--json",
        "--runs=" + folder,
        one,
        other);
  }
}
