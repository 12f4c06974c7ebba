package dev.ordeal.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.language.Applicability;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OwnEnvironmentSchedulesTest {
  private static final String NAMES = "store: { members: [a, b, c] }, proxy: { name: door }";

  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "1|nodes: [east, west], agent: { kind: patroni, ttl: 30s }",
        "4|nodes: [east, west], agent: { kind: patroni, ttl: 30s }",
        "4|nodes: [east, west, north], archive: on, replication: { mode: synchronous }",
        "4|nodes: [east, west, north], replication: { mode: quorum }, agent: { configuration: {"
            + " fast_failover: true } }"
      })
  void they_are_valid_and_keep_the_settings(int version, String settings) throws IOException {
    String file =
        Files.writeString(folder.resolve("own.yaml"), "{ %s, %s }".formatted(NAMES, settings))
            .toString();
    var generator = new ScheduleGenerator(List.of(file), StoreKind.DEFAULT, version);
    DraftEnvironment own = DraftEnvironment.simulated(file, Optional.empty());

    for (int seed = 0; seed < 200; seed++) {
      DraftScenario draft = generator.generate(seed).draft();
      assertThat(draft.environment()).isEqualTo(own);
      assertThat(draft.promises().containsKey("leader-when-possible")).isEqualTo(version == 4);
      assertThat(Applicability.of(draft.scenario(), true).decision())
          .as(draft.text())
          .isEqualTo(Applicability.Decision.RUN);
    }
  }
}
