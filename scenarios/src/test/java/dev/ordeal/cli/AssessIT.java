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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Under Patroni, from the two files that a user has. */
@Tag("container")
@Tag("full")
@Tag("alone")
class AssessIT {
  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path folder;

  @ParameterizedTest
  @EnumSource
  void a_planted_weakness_is_named_and_cured(PlantedWeakness planted) throws IOException {
    planted.writeInto(folder);
    var called = assess("--only=" + planted.failure, "--rto=" + planted.rto);
    Assessment result = AssessCommandTest.result(called);
    assertThat(result.weaknesses())
        .as(called.error())
        .extracting(Weakness::rule, Weakness::confirmed)
        .containsExactly(tuple(Scalars.word(planted), true));
    assertThat(result.advised()).as(called.error()).allMatch(each -> each.harms().isEmpty());
  }

  @Test
  void a_sound_configuration_has_only_the_weaknesses_of_patroni() throws IOException {
    PlantedWeakness.write(folder);
    var called = assess("--rto=40s", "--no-proof");
    assertThat(AssessCommandTest.result(called).weaknesses())
        .as(called.error())
        .extracting(Weakness::rule)
        .containsExactly("unwatched-disk-space", "no-watchdog");
  }

  private Called assess(String one, String other) {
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
