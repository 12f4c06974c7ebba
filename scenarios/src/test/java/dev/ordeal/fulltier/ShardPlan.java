package dev.ordeal.fulltier;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The jobs of the full tier, divided into shards. A job is a test class or a {@link LibraryRun}, by
 * name. The plan depends only on the commit and the seed.
 */
record ShardPlan(List<List<String>> shards) {
  /** The static checks and all tests that need no container, which are a shard by themselves. */
  static final String BUILD = "build";

  static final String LIBRARY_TEST = "LibraryIT";
  static final String DURATIONS = ".ci/full-tier.tsv";

  /** Leaves five of a shard's 20 minutes for compiling and for the agent's image. */
  static final long SHARD_SECONDS = 15 * 60;

  private static final long UNMEASURED_RUN_SECONDS = 70;
  private static final long UNMEASURED_CLASS_SECONDS = 240;

  static ShardPlan of(Path home, long seed) throws IOException {
    List<String> jobs = new ArrayList<>();
    for (String module : List.of("topology", "scenarios")) {
      try (var files = Files.walk(home.resolve(module + "/src/test/java"))) {
        files
            .map(file -> file.getFileName().toString())
            .filter(name -> name.endsWith("IT.java"))
            .map(name -> name.replace(".java", ""))
            .filter(name -> !name.equals(LIBRARY_TEST))
            .sorted()
            .forEach(jobs::add);
      }
    }
    LibraryRun.cover(home.resolve("scenarios/library"), seed).forEach(run -> jobs.add(run.name()));
    List<List<String>> shards = new ArrayList<>(List.of(List.of(BUILD)));
    shards.addAll(divide(jobs, durations(home)));
    return new ShardPlan(shards);
  }

  /** Puts each job into the first shard with room, so that neighbors mostly share their images. */
  static List<List<String>> divide(List<String> jobs, Map<String, Long> durations) {
    List<List<String>> shards = new ArrayList<>();
    for (String job : jobs) {
      long room = SHARD_SECONDS - seconds(job, durations);
      shards.stream()
          .filter(shard -> shard.stream().mapToLong(each -> seconds(each, durations)).sum() <= room)
          .findFirst()
          .ifPresentOrElse(
              shard -> shard.add(job), () -> shards.add(new ArrayList<>(List.of(job))));
    }
    return shards;
  }

  static boolean isLibraryRun(String job) {
    return job.contains(".yaml");
  }

  private static long seconds(String job, Map<String, Long> durations) {
    return durations.getOrDefault(
        job, isLibraryRun(job) ? UNMEASURED_RUN_SECONDS : UNMEASURED_CLASS_SECONDS);
  }

  /** The measured seconds of each job. */
  static SortedMap<String, Long> durations(Path home) throws IOException {
    SortedMap<String, Long> durations = new TreeMap<>();
    for (String line : Files.readAllLines(home.resolve(DURATIONS))) {
      String[] columns = line.split("\t", 2);
      durations.put(columns[1], Long.valueOf(columns[0]));
    }
    return durations;
  }

  static void updateDurations(Path home, Map<String, Long> measured) throws IOException {
    SortedMap<String, Long> durations = durations(home);
    durations.putAll(measured);
    Files.write(
        home.resolve(DURATIONS),
        durations.entrySet().stream().map(job -> job.getValue() + "\t" + job.getKey()).toList());
  }
}
