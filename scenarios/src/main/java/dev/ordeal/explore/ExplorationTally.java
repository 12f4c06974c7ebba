package dev.ordeal.explore;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Adds up the results of an exploration. Seeds end in any order, but count in their own: a later
 * call continues with the first seed that has no result, and would count those behind it again. Not
 * thread-safe.
 */
final class ExplorationTally {
  private final ExplorationState previous;
  private final int shard;
  private final int shards;
  private final SortedSet<Integer> states;
  private final SortedMap<String, Long> rules;
  private final List<ExplorationState.Found> found;

  /** The seeds that have begun and do not count yet, each with its result once it has one. */
  private final TreeMap<Long, Optional<Result>> open = new TreeMap<>();

  private long nextUnstarted;
  private long runs;
  private long simulations;
  private long inconclusive;
  private long repeated;

  /**
   * @param wasRepeated whether it was run twice, with the same evidence
   */
  record Result(
      int simulations,
      boolean isConclusive,
      boolean wasRepeated,
      CoveredPaths paths,
      Optional<ExplorationState.Found> found) {}

  ExplorationTally(ExplorationState previous, int shard, int shards) {
    this.previous = previous;
    this.shard = shard;
    this.shards = shards;
    states = new TreeSet<>(previous.states());
    rules = new TreeMap<>(previous.rules());
    found = new ArrayList<>(previous.found());
    nextUnstarted = previous.next();
  }

  /** The number of seeds that have begun in this call. */
  long begun() {
    return runs + open.size();
  }

  /** Begins the next seed of the shard, and returns it. */
  long begin() {
    long seed = nextUnstarted + Math.floorMod(shard - 1 - nextUnstarted, shards);
    nextUnstarted = seed + 1;
    open.put(seed, Optional.empty());
    return seed;
  }

  void end(long seed, Result result) {
    open.put(seed, Optional.of(result));
    while (!open.isEmpty() && open.firstEntry().getValue().isPresent()) {
      count(open.pollFirstEntry().getValue().orElseThrow());
    }
  }

  private void count(Result result) {
    runs++;
    simulations += result.simulations();
    inconclusive += result.isConclusive() ? 0 : 1;
    repeated += result.wasRepeated() ? 1 : 0;
    states.addAll(result.paths().states());
    result.paths().rules().forEach(rule -> rules.merge(rule, 1L, Long::sum));
    result.found().ifPresent(found::add);
  }

  private long next() {
    return open.isEmpty() ? nextUnstarted : open.firstKey();
  }

  /** What this call has done, including the results that do not count yet. */
  Exploration.Progress progress(double seconds) {
    List<Result> ahead = open.values().stream().flatMap(Optional::stream).toList();
    return new Exploration.Progress(
        runs + ahead.size(),
        simulations + ahead.stream().mapToLong(Result::simulations).sum(),
        seconds,
        states.size(),
        rules.size(),
        found.size() + (int) ahead.stream().filter(each -> each.found().isPresent()).count(),
        next());
  }

  ExplorationState state(double seconds) {
    var added = new SeedRange(previous.next(), next(), shard, shards);
    return new ExplorationState(
        previous.environments(),
        previous.store(),
        previous.generator(),
        previous.first(),
        next(),
        previous.shard(),
        previous.runs() + runs,
        previous.plays() + simulations,
        previous.unsaid() + inconclusive,
        previous.repeated() + repeated,
        previous.seconds() + seconds,
        new TreeSet<>(states),
        new TreeMap<>(rules),
        List.copyOf(found),
        previous.hasSeveralShards()
            ? Optional.of(Stream.concat(previous.seeds().stream(), Stream.of(added)).toList())
            : Optional.empty());
  }
}
