package dev.ordeal.explore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.evidence.UnreadableEvidence;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** An exploration may be continued for weeks, by different versions. */
class ExplorationStateTest {
  /** The content of {@code formats/exploration-1}, which must never change. */
  private static final ExplorationState FIRST =
      new ExplorationState(
          List.of("three-nodes", "three-nodes-quorum"),
          Optional.empty(),
          Optional.empty(),
          1,
          41,
          "1/1",
          40,
          63,
          2,
          1,
          12.5,
          new TreeSet<>(List.of(-1764032471, 12, 990012345)),
          new TreeMap<>(Map.of("leader-race", 40L, "leading", 40L, "following", 39L)),
          List.of(
              new ExplorationState.Found(
                  40,
                  "leaders-at-once",
                  "Two nodes committed writes at once.",
                  "runs/exploration/found-leaders-at-once-40.yaml",
                  "./ordeal run runs/exploration/found-leaders-at-once-40.yaml --world simulated"
                      + " --seed 40",
                  3)),
          Optional.empty());

  @TempDir Path folder;

  private static Path sample() throws Exception {
    return Path.of(
        Objects.requireNonNull(ExplorationStateTest.class.getResource("/formats/exploration-1"))
            .toURI());
  }

  private Path damaged(String from, String to) throws Exception {
    Path file = folder.resolve("exploration.json");
    String text = Files.readString(sample().resolve("exploration.json"));
    assertThat(text).contains(from);
    return Files.writeString(file, text.replace(from, to));
  }

  @Test
  void a_file_without_a_version_is_read_and_written_with_one() throws Exception {
    assertThat(ExplorationState.read(sample())).isEqualTo(FIRST);
    FIRST.write(folder);
    assertThat(ExplorationState.read(folder)).isEqualTo(FIRST);
    ObjectNode written = (ObjectNode) json(folder);
    assertThat(written.remove("schema").asInt()).isEqualTo(1);
    assertThat(written)
        .as("a new field goes into a new sample in formats, and the old files are still read")
        .isEqualTo(json(sample()));
  }

  /** An older release would continue it on etcd. */
  @Test
  void a_file_that_names_a_store_has_version_two() throws Exception {
    Path sample = sample().resolveSibling("exploration-2");

    ExplorationState state = ExplorationState.read(sample);
    state.write(folder);

    assertThat(state.storeKind()).isEqualTo(StoreKind.CONSUL);
    assertThat(json(folder)).isEqualTo(json(sample));
    assertThat(json(folder).get("schema").asInt()).isEqualTo(2);
  }

  @Test
  void a_file_of_version_three_keeps_its_generator() throws Exception {
    Path sample = sample().resolveSibling("exploration-3");

    ExplorationState state = ExplorationState.read(sample);
    state.write(folder);

    assertThat(state.generatorVersion()).isEqualTo(2);
    assertThat(json(folder)).isEqualTo(json(sample));
  }

  private static JsonNode json(Path folder) throws IOException {
    return JsonMapper.shared().readTree(Files.readString(folder.resolve("exploration.json")));
  }

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '\'',
      value = {
        "'\"next\" : 41', '\"next\" : 4x', ':4:', 'damaged'",
        "'\"next\" : 41', '\"next\" : \"soon\"', ':4:', '`next`'",
        "'\"next\" : 41,', '', ':', '`next` is missing'",
        "'\"steps\" : 3\n  } ]\n}', '', ':23:', 'end-of-input'",
        "'\"first\" : 1,', '\"schema\" : 5, \"first\" : 1,', ':1:1:', 'version 5'",
        "'\"first\" : 1,', '\"store\" : \"redis\", \"first\" : 1,', ':3:', '`store`'"
      })
  void a_damaged_file_is_reported_with_its_position_and_stays_unchanged(
      String from, String to, String place, String words) throws Exception {
    Path file = damaged(from, to);
    String before = Files.readString(file);
    var settings =
        new Exploration.Settings(
            List.of("three-nodes"),
            StoreKind.DEFAULT,
            1,
            1,
            Optional.empty(),
            1,
            1,
            1,
            false,
            1,
            folder,
            Exploration.LATEST_GENERATOR);
    assertThatThrownBy(() -> new Exploration(settings, Set.of()))
        .isInstanceOf(UnreadableEvidence.class)
        .hasMessageStartingWith(file + place)
        .hasMessageContaining(words)
        .hasMessageNotContainingAny("\n", "REDACTED");
    assertThat(file).hasContent(before);
  }

  @Test
  void an_empty_file_is_reported() throws IOException {
    Path file = Files.writeString(folder.resolve("exploration.json"), "");
    assertThatThrownBy(() -> ExplorationState.read(folder))
        .isInstanceOf(UnreadableEvidence.class)
        .hasMessage(file + ":1:1: the file is empty; restore it from a copy");
  }

  @Test
  void a_sum_has_version_four_and_keeps_the_seeds_of_its_shards() throws Exception {
    Path sample = sample().resolveSibling("exploration-4");
    ExplorationState state = ExplorationState.read(sample);
    state.write(folder);

    assertThat(state.seeds()).containsExactly(new SeedRange(1, 5, 1, 2), new SeedRange(1, 4, 2, 2));
    assertThat(json(folder)).isEqualTo(json(sample));
  }

  @Test
  void a_seed_behind_one_that_still_runs_is_not_stored() {
    var tally = new ExplorationTally(FIRST, 1, 1);
    var result = new ExplorationTally.Result(1, true, false, CoveredPaths.none(), Optional.empty());
    long slow = tally.begin();
    tally.end(tally.begin(), result);

    assertThat(tally.state(0)).isEqualTo(FIRST);
    tally.end(slow, result);
    assertThat(tally.state(0))
        .returns(42L, ExplorationState::runs)
        .returns(43L, ExplorationState::next);
  }

  @Test
  void the_first_shared_seed_is_that_of_a_search_through_all() {
    var random = new SplittableRandom(1);
    for (int i = 0; i < 2000; i++) {
      List<SeedRange> two =
          Stream.generate(() -> random.nextInt(1, 7))
              .limit(2)
              .map(shards ->
                  new SeedRange(
                      random.nextInt(-20, 20),
                      random.nextInt(40),
                      1 + random.nextInt(shards),
                      shards))
              .toList();
      assertThat(two.getFirst().firstSharedWith(two.getLast()))
          .as("%s", two)
          .isEqualTo(
              LongStream.range(-20, 40)
                  .filter(seed ->
                      two.stream()
                          .allMatch(each ->
                              seed >= each.first()
                                  && seed < each.next()
                                  && Math.floorMod(seed, each.shards()) == each.shard() - 1))
                  .findFirst());
    }
  }
}
