package dev.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.explore.ExplorationState;
import dev.ordeal.terminal.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The option {@code --store} of {@code explore} and {@code replay}. */
class ExploredStoreTest {
  @TempDir Path folder;

  private Called explore(String name, String... more) {
    Stream<String> usual =
        Stream.of("explore", "--runs", "1", "--folder", folder.resolve(name).toString());
    return Called.with(Stream.concat(usual, Stream.of(more)).toArray(String[]::new));
  }

  private static void assertRefused(Called called, String words) {
    assertThat(called.exitCode()).isEqualTo(ExitCode.BAD_INPUT.number());
    assertThat(called.error()).contains(words).hasLineCount(1);
  }

  @Test
  void an_exploration_stays_on_its_store() {
    assertThat(explore("consul", "--store", "consul").exitCode()).isZero();
    assertThat(explore("consul").output())
        .contains(
            "2 schedules (seeds 1 to 2, on Consul)",
            "ordeal replay SEED --generator 4 --store consul");
    ExplorationState state = ExplorationState.read(folder.resolve("consul"));
    assertThat(state.store()).contains(StoreKind.CONSUL);

    assertRefused(explore("consul", "--store", "etcd"), "runs on Consul; omit --store");
    assertThat(ExplorationState.read(folder.resolve("consul"))).isEqualTo(state);

    explore("etcd");
    assertRefused(
        Called.with("merge", "" + folder.resolve("etcd"), "" + folder.resolve("consul")),
        "merge only shards of one store");
  }

  @ParameterizedTest
  @CsvSource({"redis, --store: unknown store `redis`", "consul:default, use `consul`"})
  void a_store_that_cannot_be_explored_is_bad_input(String store, String words) {
    assertRefused(explore("new", "--store", store), words);
    assertRefused(Called.with("replay", "1", "--store", store, "--runs", "" + folder), words);
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void an_exploration_of_an_unknown_generator_is_not_continued() throws IOException {
    assertThat(explore("later", "--environment", "three-nodes").output())
        .contains("ordeal replay SEED --generator 4 --environment three-nodes");
    Path file = folder.resolve("later/exploration.json");
    Files.writeString(
        file, Files.readString(file).replace("\"generator\" : 4", "\"generator\" : 99"));

    assertRefused(explore("later"), "version 99 of the generator, which this release lacks");
  }

  @Test
  void a_replayed_schedule_names_its_store() {
    Called called = Called.with("replay", "1", "--store", "consul", "--runs", "" + folder);

    assertThat(called.exitCode()).as(called.output()).isZero();
    assertThat(folder.resolve("drawn-1-v4-consul.yaml"))
        .content()
        .contains("store: {kind: consul}");
  }

  @Test
  void an_exploration_continues_in_its_environments() {
    explore("quorum", "--environment", "three-nodes-quorum");

    assertThat(explore("quorum").output())
        .contains("continuing with seed 2", "--generator 4 --environment three-nodes-quorum");
    assertRefused(
        explore("quorum", "--environment", "three-nodes"),
        "uses three-nodes-quorum; omit --environment");
  }
}
