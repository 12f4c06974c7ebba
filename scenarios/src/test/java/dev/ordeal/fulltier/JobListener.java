package dev.ordeal.fulltier;

import dev.ordeal.fulltier.JobResults.Status;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/** In a shard, reports each job as soon as it has ended. Jobs run one at a time. */
public final class JobListener implements TestExecutionListener {
  private final Optional<JobResults> results;
  private final List<String> failures = new ArrayList<>();
  private final List<String> skipped = new ArrayList<>();
  private Optional<TestIdentifier> running = Optional.empty();
  private long startNs;
  private boolean anyPassed;

  public JobListener() {
    this(Optional.ofNullable(System.getProperty(JobResults.PROPERTY)).map(Path::of));
  }

  JobListener(Optional<Path> folder) {
    results = folder.map(JobResults::new);
  }

  @Override
  public void executionStarted(TestIdentifier test) {
    if (running.isEmpty() && job(test).isPresent()) {
      running = Optional.of(test);
      startNs = System.nanoTime();
      anyPassed = false;
      failures.clear();
      skipped.clear();
    }
  }

  @Override
  public void executionSkipped(TestIdentifier test, String reason) {
    skipped.add(test.getDisplayName() + ": " + reason);
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    String detail =
        test.getDisplayName() + result.getThrowable().map(cause -> ": " + cause).orElse("");
    switch (result.getStatus()) {
      case SUCCESSFUL -> anyPassed |= test.isTest();
      case ABORTED -> skipped.add(detail);
      case FAILED -> failures.add(detail);
    }
    if (running.equals(Optional.of(test))) {
      running = Optional.empty();
      var entry =
          new JobResults.Entry(
              !failures.isEmpty() ? Status.FAILED : anyPassed ? Status.PASSED : Status.SKIPPED,
              Duration.ofNanos(System.nanoTime() - startNs).toSeconds(),
              String.join("\n", failures.isEmpty() ? skipped : failures));
      results.ifPresent(folder -> folder.write(job(test).orElseThrow(), entry));
    }
  }

  /** A class is one job, except that each test of the library is. */
  private static Optional<String> job(TestIdentifier test) {
    if (test.getSource().orElse(null) instanceof ClassSource source) {
      return Optional.of(source.getJavaClass().getSimpleName())
          .filter(name -> !name.equals(ShardPlan.LIBRARY_TEST));
    }
    return Optional.of(test.getDisplayName()).filter(ShardPlan::isLibraryRun);
  }
}
