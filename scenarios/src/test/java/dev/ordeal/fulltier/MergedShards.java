package dev.ordeal.fulltier;

import dev.ordeal.fulltier.JobResults.Status;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The result of some shards.
 *
 * @param exitCode 1 if a job failed, otherwise 3 if one has no result or was skipped, otherwise 0
 * @param durations the seconds of each job that passed
 */
record MergedShards(int exitCode, String markdown, Map<String, Long> durations) {
  private static final int LINES_OF_DETAIL = 12;

  static MergedShards of(ShardPlan plan, List<Integer> numbers, JobResults results)
      throws IOException {
    var table =
        new StringBuilder(
            """
            | shard | passed | failed | skipped | not run | minutes |
            | ----: | -----: | -----: | ------: | ------: | ------: |
            """);
    var details = new StringBuilder();
    Map<String, Long> durations = new TreeMap<>();
    List<JobResults.Entry> all = new ArrayList<>();
    int planned = 0;
    for (int number : numbers) {
      List<String> jobs = new ArrayList<>(plan.shards().get(number - 1));
      results.read(ShardRun.remainder(number)).ifPresent(_ -> jobs.add(ShardRun.remainder(number)));
      List<JobResults.Entry> entries = new ArrayList<>();
      for (String job : jobs) {
        Optional<JobResults.Entry> found = results.read(job);
        found.ifPresent(entries::add);
        found
            .filter(entry -> entry.status().hasPassed())
            .ifPresent(entry -> durations.put(job, entry.seconds()));
        found
            .filter(entry -> !entry.detail().isEmpty())
            .ifPresent(entry -> details.append(describe(job, entry)));
      }
      table.append(row(String.valueOf(number), entries, jobs.size()));
      all.addAll(entries);
      planned += jobs.size();
    }
    table.append(row("total", all, planned));
    int code = count(all, Status.FAILED) > 0 ? 1 : durations.size() < planned ? 3 : 0;
    long kept = count(all, Status.KEPT);
    String verdict = code == 0 ? "Passed" : code == 1 ? "Failed" : "Incomplete";
    return new MergedShards(
        code,
        "%s: %d of %d jobs passed, in %d of %d shards.%s\n\n%s%s"
            .formatted(
                verdict,
                durations.size(),
                planned,
                numbers.size(),
                plan.shards().size(),
                kept == 0 ? "" : " Kept from earlier commits: " + kept + ".",
                table,
                details),
        durations);
  }

  private static String row(String name, List<JobResults.Entry> entries, int planned) {
    return String.format(
        Locale.ROOT,
        "| %5s | %6d | %6d | %7d | %7d | %7.1f |\n",
        name,
        count(entries, Status.PASSED) + count(entries, Status.KEPT),
        count(entries, Status.FAILED),
        count(entries, Status.SKIPPED),
        planned - entries.size(),
        entries.stream().mapToLong(JobResults.Entry::seconds).sum() / 60.0);
  }

  private static long count(List<JobResults.Entry> entries, Status status) {
    return entries.stream().filter(entry -> entry.status() == status).count();
  }

  /** Indented, so that Markdown shows the detail as text. */
  private static String describe(String job, JobResults.Entry entry) {
    return "\n%s in `%s`:\n\n%s"
        .formatted(
            entry.status() == Status.FAILED ? "Failed" : "Skipped",
            job,
            String.join("\n", entry.detail().lines().limit(LINES_OF_DETAIL).toList()).indent(4));
  }
}
