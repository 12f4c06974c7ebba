package dev.ordeal.cli;

import dev.ordeal.assess.PlantedWeakness;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("container")
@Tag("full")
@Tag("alone")
class AssessFailoverIT {
  @ParameterizedTest
  @EnumSource(names = AssessIT.OF_REPLICATION, mode = EnumSource.Mode.MATCH_NONE)
  void a_planted_weakness_is_named_and_cured(
      PlantedWeakness planted, @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder)
      throws IOException {
    AssessIT.assertNamedAndCured(planted, folder);
  }
}
