package dev.ordeal.fulltier;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** The commands of {@code .ci/full-tier}, which documents them. */
final class FullTier {
  private static final int BAD_INPUT = 2;
  private static final int COULD_NOT_RUN = 4;
  private static final Duration JOB_LIMIT = Duration.ofHours(1);

  private FullTier() {}

  /** The arguments are the commit, the seed, the command and the numbers of shards. */
  public static void main(String[] arguments) throws InterruptedException {
    try {
      System.exit(
          call(
              arguments[0],
              Long.parseLong(arguments[1]),
              arguments[2],
              List.of(arguments).subList(3, arguments.length)));
    } catch (IOException e) {
      System.err.println("full-tier: " + e.getMessage());
      System.exit(COULD_NOT_RUN);
    }
  }

  private static int call(String commit, long seed, String command, List<String> chosen)
      throws IOException, InterruptedException {
    Path home = Path.of("").toAbsolutePath();
    ShardPlan plan = ShardPlan.of(home, seed);
    List<Integer> numbers =
        new ArrayList<>(IntStream.rangeClosed(1, plan.shards().size()).boxed().toList());
    for (String name : chosen) {
      if (numbers.stream().map(String::valueOf).noneMatch(name::equals)) {
        System.err.printf("full-tier: there is no shard '%s'; use 1 to %d%n", name, numbers.size());
        return BAD_INPUT;
      }
    }
    numbers.removeIf(number -> !chosen.isEmpty() && !chosen.contains(number.toString()));
    var results = new JobResults(home.resolve("target/full-tier/" + commit + "-" + seed));
    if (command.equals("plan")) {
      for (int number : numbers) {
        plan.shards().get(number - 1).forEach(job -> System.out.println(number + "\t" + job));
      }
      return 0;
    }
    if (command.equals("run")) {
      var run =
          new ShardRun(
              results, seed, new ProcessBuilder(".mvn/run", "--batch-mode").inheritIO(), JOB_LIMIT);
      var earlier = new EarlierResults(home, results, seed);
      for (int number : numbers) {
        earlier.keep(plan.shards().get(number - 1));
        System.err.printf("full-tier: shard %d of %d%n", number, plan.shards().size());
        run.run(number, plan.shards().get(number - 1));
      }
    }
    MergedShards merged = MergedShards.of(plan, numbers, results);
    if (command.equals("balance")) {
      ShardPlan.updateDurations(home, merged.durations());
      System.out.printf(
          "wrote %d durations to %s%n", merged.durations().size(), ShardPlan.DURATIONS);
      return 0;
    }
    System.out.printf("# Full tier of %s, seed %d%n%n%s", commit, seed, merged.markdown());
    return merged.exitCode();
  }
}
