package dev.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GeneratorVersionTest {
  @TempDir Path folder;

  private Called explore(String name, String... more) {
    return Called.with(
        Stream.concat(
                Stream.of("explore", "--runs", "1", "--folder", folder.resolve(name).toString()),
                Stream.of(more))
            .toArray(String[]::new));
  }

  @Test
  void an_exploration_keeps_its_version_and_is_not_merged_with_another() {
    assertThat(explore("old", "--generator", "1").exitCode()).isZero();
    assertThat(explore("new").output()).contains("ordeal replay SEED --generator 4");

    assertThat(explore("old").output())
        .contains("ordeal replay SEED --generator 1", "generator 1 of 4; it lacks");
    assertThat(explore("old", "--generator", "2").error()).contains("uses version 1");
    Called merge =
        Called.with("merge", folder.resolve("old").toString(), folder.resolve("new").toString());
    assertThat(merge.exitCode()).isEqualTo(2);
    assertThat(merge.error()).contains("merge only shards of one version");
  }

  @Test
  void an_unknown_version_gets_one_line() {
    Called replay = Called.with("replay", "1", "--generator", "9");

    assertThat(replay.exitCode()).isEqualTo(2);
    assertThat(replay.error()).isEqualTo("--generator: there is no version 9; use 1 to 4\n");
  }
}
