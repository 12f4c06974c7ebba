package dev.ordeal.engine;

import dev.ordeal.environment.BackgroundJob;
import dev.ordeal.evidence.NotedFact;
import java.util.List;

/**
 * Starts and stops the background jobs of a run, which load the database beside the judged clients.
 * Its notes say how much of it was done.
 */
final class BackgroundLoad {
  private final RunContext run;
  private BackgroundJob.Running running = List::of;

  BackgroundLoad(RunContext run) {
    this.run = run;
  }

  void start(List<BackgroundJob> jobs) {
    if (!jobs.isEmpty()) {
      running = run.environment().startBackground(jobs);
    }
  }

  /** Like a fault, they would keep the standbys from catching up. */
  void stopLongQueries() {
    if (running.stopLongQueries()) {
      run.note(new NotedFact.LongQueriesEnded());
    }
  }

  /** Why the run lacked part of its load; empty if it did not. For a cluster that has settled. */
  String shortfall() {
    List<String> failures = running.stillFailing();
    return failures.isEmpty()
        ? ""
        : "background work still fails on the settled cluster: " + String.join("; ", failures);
  }

  /** Idempotent. */
  void stop() {
    BackgroundJob.Running started = running;
    running = List::of;
    started.stop().forEach(this::note);
  }

  private void note(BackgroundJob.Summary job) {
    if (job.count() == 0) {
      run.note(
          new NotedFact.NotTested(
              "a complete `%s` (%s)"
                  .formatted(
                      job.kind(),
                      job.failures().stream().findFirst().orElse("none ended during the run"))));
    } else {
      run.note(describe(job));
    }
  }

  private static String describe(BackgroundJob.Summary job) {
    return "background `%s`: %s %d, failed attempts %d%s"
        .formatted(
            job.kind(),
            switch (job.kind()) {
              case "pgbench" -> "transactions about";
              case "long-query", "base-backup" -> "begun";
              default -> "completed";
            },
            job.count(),
            job.failures().size(),
            job.failures().isEmpty() ? "" : " (first: " + job.failures().getFirst() + ")");
  }
}
