package dev.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SimulatedChecksumsTest {
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void pg_rewind_needs_checksums_without_hints(boolean hasChecksums, @TempDir Path folder)
      throws IOException {
    String logs =
        RewindScenario.run(
            folder, "data-checksums: " + hasChecksums, "--world", "simulated", "--seed", "1");

    assertThat(logs).contains("rewind");
    assertThat(logs.contains("needs to use either data checksums")).isEqualTo(!hasChecksums);
  }
}
