package dev.ordeal.explore;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.evidence.StoredJson;
import dev.ordeal.evidence.UnreadableEvidence;
import dev.ordeal.world.AtomicFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The state of an exploration, stored in its folder, from which a later call continues.
 *
 * @param environments the environments of the schedules; with another list the seeds give other
 *     schedules
 * @param store the store of all environments; empty for the default one
 * @param generator the version of the schedule generator; empty for the first
 * @param first the first seed of the exploration
 * @param next the next seed; no later one was run
 * @param shard the shard of all seeds, such as {@code 2/8}, or {@code 1/1} for all; after a merge
 *     several
 * @param runs the number of generated schedules
 * @param plays the number of simulations: one for each generated schedule, and one for each added
 *     fault
 * @param unsaid the number of schedules with an inconclusive promise
 * @param repeated the number of schedules that were run twice with the same evidence
 * @param seconds the time spent, on the machine's clock
 * @param states hashes of the distinct states of the cluster
 * @param rules the number of schedules in which each rule of the agents' policy was applied
 * @param found the schedules that broke a promise
 * @param merged the seeds of each shard; empty unless it is a sum, and in sums of earlier releases
 */
public record ExplorationState(
    List<String> environments,
    Optional<StoreKind> store,
    Optional<Integer> generator,
    long first,
    long next,
    String shard,
    long runs,
    long plays,
    long unsaid,
    long repeated,
    double seconds,
    SortedSet<Integer> states,
    SortedMap<String, Long> rules,
    List<Found> found,
    Optional<List<SeedRange>> merged) {
  /**
   * The newest version of the file; a reader refuses a newer one. Files of version 1 may have none.
   * Only a file that names a store has version 2, one that names a generator version 3, and a sum
   * of shards version 4, so older releases still continue all others.
   */
  private static final int SCHEMA = 4;

  private static final String FILE = "exploration.json";
  private static final JsonMapper JSON =
      StoredJson.builder()
          .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
          .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
          .enable(EnumFeature.WRITE_ENUMS_TO_LOWERCASE, EnumFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
          .enable(MapperFeature.ACCEPT_CASE_INSENSITIVE_ENUMS)
          .changeDefaultPropertyInclusion(
              value -> value.withValueInclusion(JsonInclude.Include.NON_ABSENT))
          .build();

  /** A schedule that broke a promise, with its file. */
  public record Found(
      long seed, String promise, String words, String file, String command, int steps) {}

  static ExplorationState started(
      List<String> environments, StoreKind store, int generator, long first, String shard) {
    return new ExplorationState(
        environments,
        Optional.of(store).filter(kind -> kind != StoreKind.DEFAULT),
        Optional.of(generator).filter(version -> version != Exploration.FIRST_GENERATOR),
        first,
        first,
        shard,
        0,
        0,
        0,
        0,
        0,
        new TreeSet<>(),
        new TreeMap<>(),
        List.of(),
        Optional.empty());
  }

  /** Whether {@code folder} has the state of an exploration. */
  public static boolean isIn(Path folder) {
    return Files.isRegularFile(folder.resolve(FILE));
  }

  /**
   * Reads the state from {@code folder}.
   *
   * @throws UnreadableEvidence with the position, when the file is damaged or of a newer version
   */
  public static ExplorationState read(Path folder) {
    ExplorationState state =
        StoredJson.read(folder.resolve(FILE), JSON, ExplorationState.class, SCHEMA);
    try {
      var _ = state.seeds();
    } catch (IllegalArgumentException | IndexOutOfBoundsException invalid) {
      throw new UnreadableEvidence(
          folder.resolve(FILE)
              + ":1:1: the file is damaged: `shard` is not valid; restore it from a copy",
          invalid);
    }
    return state;
  }

  /** Writes the file atomically. */
  public void write(Path folder) {
    try {
      Files.createDirectories(folder);

      ObjectNode file =
          JSON.createObjectNode()
              .put(
                  StoredJson.VERSION,
                  merged.isPresent()
                      ? SCHEMA
                      : generator.isPresent() ? 3 : store.isPresent() ? 2 : 1);
      file.setAll((ObjectNode) JSON.valueToTree(this));
      AtomicFile.write(
          folder.resolve(FILE), JSON.writerWithDefaultPrettyPrinter().writeValueAsString(file));
    } catch (IOException e) {
      throw new UncheckedIOException("could not write " + folder.resolve(FILE), e);
    }
  }

  /** The store on which the schedules run. */
  public StoreKind storeKind() {
    return store.orElse(StoreKind.DEFAULT);
  }

  /** The version of the generator of its schedules. */
  public int generatorVersion() {
    return generator.orElse(Exploration.FIRST_GENERATOR);
  }

  /** Without the folders of files, which differ between machines. */
  public List<String> environmentNames() {
    return environments.stream().map(name -> name.substring(name.lastIndexOf('/') + 1)).toList();
  }

  /** Whether this is the sum of several shards. */
  public boolean hasSeveralShards() {
    return shard.contains(" ");
  }

  /** The seeds that were run. For a sum of an earlier release, all that each shard may have run. */
  List<SeedRange> seeds() {
    return merged.orElseGet(
        () -> Stream.of(shard.split(" ")).map(each -> SeedRange.of(first, next, each)).toList());
  }

  /** The lowest seed that both have run. */
  public OptionalLong firstSeedSharedWith(ExplorationState other) {
    return seeds().stream()
        .flatMap(own -> other.seeds().stream().map(own::firstSharedWith))
        .flatMapToLong(OptionalLong::stream)
        .min();
  }

  /** Whether this has all shards of {@code other}, each at least as far. */
  public boolean contains(ExplorationState other) {
    return environmentNames().equals(other.environmentNames())
        && store.equals(other.store)
        && generator.equals(other.generator)
        && other.seeds().stream()
            .allMatch(range -> seeds().stream().anyMatch(own -> own.contains(range)));
  }

  /** The sum of two shards of one exploration, which must not share a seed. */
  public ExplorationState and(ExplorationState other) {
    SortedSet<Integer> allStates = new TreeSet<>(states);
    allStates.addAll(other.states);
    SortedMap<String, Long> allRules = new TreeMap<>(rules);
    other.rules.forEach((rule, runs) -> allRules.merge(rule, runs, Long::sum));
    List<Found> allFound = new ArrayList<>(found);
    allFound.addAll(other.found);
    return new ExplorationState(
        environments,
        store,
        generator,
        Math.min(first, other.first),
        Math.max(next, other.next),
        shard + " " + other.shard,
        runs + other.runs,
        plays + other.plays,
        unsaid + other.unsaid,
        repeated + other.repeated,
        seconds + other.seconds,
        allStates,
        allRules,
        allFound,
        Optional.of(Stream.concat(seeds().stream(), other.seeds().stream()).toList()));
  }
}
