package dev.ordeal.fulltier;

import static java.util.stream.Collectors.joining;

import dev.ordeal.fulltier.JobResults.Status;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;

/**
 * Runs those jobs of a shard that have no result yet. A failure is a result, so it is not retried.
 *
 * <p>Tests report into another folder, from which this process copies. An interruption ends this
 * process too, so the failures that it causes are not kept.
 *
 * @param maven starts Maven in the checkout
 * @param jobLimit how long Maven may run without ending a job
 */
record ShardRun(JobResults results, long seed, ProcessBuilder maven, Duration jobLimit) {
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  /** Exit codes above this one mean that a signal ended the process. */
  private static final int LAST_OWN_EXIT_CODE = 128;

  /** The name under which a failure of a shard outside its jobs is kept. */
  static String remainder(int number) {
    return "shard " + number;
  }

  void run(int number, List<String> jobs) throws IOException, InterruptedException {
    var reported = new JobResults(results.folder().resolve("reported"));
    List<String> open = new ArrayList<>();
    for (String job : jobs) {
      reported.delete(job);
      if (results.read(job).isEmpty()) {
        open.add(job);
      }
    }
    if (open.isEmpty()) {
      return;
    }
    List<String> command = new ArrayList<>(maven.command());
    command.addAll(arguments(open, reported.folder()));
    long startNs = System.nanoTime();
    Process process =
        new ProcessBuilder(command)
            .directory(maven.directory())
            .redirectOutput(maven.redirectOutput())
            .redirectErrorStream(true)
            .start();
    var hook = new Thread(() -> stop(process));
    Runtime.getRuntime().addShutdownHook(hook);
    boolean anyFailed;
    try {
      anyFailed = collect(process, open, reported);
    } catch (TimeoutException e) {
      results.write(
          remainder(number),
          new JobResults.Entry(Status.FAILED, 0, String.valueOf(e.getMessage())));
      return;
    } finally {
      stop(process);
      Runtime.getRuntime().removeShutdownHook(hook);
    }
    int code = process.waitFor();
    if (code > LAST_OWN_EXIT_CODE) {
      throw new IOException("Maven was interrupted; run the same command again to continue");
    }
    Status status = code == 0 ? Status.PASSED : Status.FAILED;
    String detail = code == 0 ? "" : "Maven ended with exit code " + code + "; see its output";
    if (open.contains(ShardPlan.BUILD)) {
      results.write(
          ShardPlan.BUILD, new JobResults.Entry(status, since(startNs).toSeconds(), detail));
    } else if (code != 0 && !anyFailed) {
      results.write(remainder(number), new JobResults.Entry(status, 0, detail));
    }
  }

  /** Keeps results until Maven ends, and returns whether one of them is a failure. */
  private boolean collect(Process process, List<String> jobs, JobResults reported)
      throws IOException, InterruptedException, TimeoutException {
    List<String> open = new ArrayList<>(jobs);
    boolean anyFailed = false;
    long progressNs = System.nanoTime();
    for (boolean ended = false; !ended; ) {
      ended = process.waitFor(POLL_INTERVAL);
      if (ended && process.exitValue() > LAST_OWN_EXIT_CODE) {
        break;
      }
      for (String job : List.copyOf(open)) {
        Optional<JobResults.Entry> entry = reported.read(job);
        if (entry.isPresent()) {
          results.write(job, entry.get());
          reported.delete(job);
          open.remove(job);
          anyFailed |= entry.get().status() == Status.FAILED;
          progressNs = System.nanoTime();
        }
      }
      if (since(progressNs).compareTo(jobLimit) > 0) {
        throw new TimeoutException(
            "no job ended within %d minutes; waited for %s".formatted(jobLimit.toMinutes(), open));
      }
    }
    return anyFailed;
  }

  private List<String> arguments(List<String> jobs, Path reported) {
    if (jobs.contains(ShardPlan.BUILD)) {
      return List.of("verify", "-Prelease,full", "-DskipITs");
    }
    List<String> classes =
        jobs.stream()
            .map(job -> ShardPlan.isLibraryRun(job) ? ShardPlan.LIBRARY_TEST : job)
            .distinct()
            .toList();
    return List.of(
        "verify",
        "-Pfull,shard",
        "-Dfast",
        "-Dtest=NONE",
        "-Dit.test=" + String.join(",", classes),
        "-Dordeal.library=^(%s)$".formatted(list(jobs, ShardPlan::isLibraryRun).replace(',', '|')),
        "-Dordeal.seed=" + seed,
        "-D" + JobResults.PROPERTY + "=" + reported);
  }

  private static String list(List<String> names, Predicate<String> wanted) {
    String list = names.stream().filter(wanted).collect(joining(","));
    return list.isEmpty() ? "NONE" : list;
  }

  private static void stop(Process process) {
    if (process.isAlive()) {
      process.descendants().forEach(ProcessHandle::destroy);
      process.destroy();
    }
  }

  private static Duration since(long startNs) {
    return Duration.ofNanos(System.nanoTime() - startNs);
  }
}
