package dev.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.explore.BusySchedules;
import dev.ordeal.language.Scenario;
import dev.ordeal.trials.Trial;
import dev.ordeal.world.RealWorld;
import dev.ordeal.world.World;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The folder of a round of {@code soak --busy}, whose scenario adds storage and data to the
 * environment.
 */
class JudgedRoundTest {
  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void it_can_be_judged_again(boolean isOwnFile) throws IOException {
    String environment =
        isOwnFile
            ? Files.writeString(
                    folder.resolve("own.yaml"), "{ nodes: 3, replication: { mode: quorum } }")
                .toString()
            : "three-nodes-quorum";
    Scenario scenario = new BusySchedules(environment, Optional.empty()).scenario(1);
    Path file = Files.writeString(folder.resolve("round-0001.yaml"), scenario.text());
    Path run = folder.resolve("round-0001");
    World world = RealWorld.of(1);
    var trial =
        new Trial(scenario, file, 1, world, new StandInEnvironment(world, true), run, List.of());
    assertThatThrownBy(() ->
            trial.run(_ -> {
              throw new IllegalStateException("no engine");
            }))
        .hasMessage("no engine");
    Files.deleteIfExists(folder.resolve("own.yaml"));

    Called called = Called.with("judge", run.toString());

    assertThat(called.error()).isEmpty();
    assertThat(called.output()).contains("archive-complete", "changes-skipped");
  }
}
