package dev.ordeal.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.language.Applicability;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OwnEnvironmentSchedulesTest {
  @Test
  void they_are_valid_and_keep_the_times(@TempDir Path folder) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("own.yaml"),
            "{ nodes: [east, west], store: { members: [a, b, c] }, proxy: { name: door },"
                + " agent: { kind: patroni, ttl: 30s } }");
    var generator = new ScheduleGenerator(List.of(file.toString()), StoreKind.DEFAULT, 1);

    for (int seed = 0; seed < 200; seed++) {
      var scenario = generator.generate(seed).draft().scenario();
      assertThat(Applicability.of(scenario, true).decision()).isEqualTo(Applicability.Decision.RUN);
      assertThat(scenario.plan().agent().timeToLive()).hasSeconds(30);
    }
  }
}
