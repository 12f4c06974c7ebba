package dev.ordeal.engine;

import dev.ordeal.checks.BackupRestores;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.Waiting;
import dev.ordeal.environment.running.Backups;
import dev.ordeal.evidence.Event;
import dev.ordeal.names.NodeName;
import dev.ordeal.world.Task;
import dev.ordeal.world.TaskGroup;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs the steps {@code backup} and {@code restore-point}, and the restores after a run. */
final class BackupRunner {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  /** Above the limits that the environments have for their programs. */
  private static final Duration LIMIT = Duration.ofHours(25);

  private final RunContext run;
  private final TargetResolver resolver;
  private final Map<String, Backups.Point> points = new TreeMap<>();
  private @Nullable Backups backups;
  private Optional<Backups.Archiver> atEnd = Optional.empty();

  BackupRunner(RunContext run, TargetResolver resolver) {
    this.run = run;
    this.resolver = resolver;
  }

  private Backups backups() {
    if (backups == null) {
      backups = run.environment().backups();
    }
    return backups;
  }

  StepResult take() throws UnresolvedTarget {
    return onPrimary(
        "the backup",
        (primary, startedNs) -> {
          String label = backups().take(primary);
          run.recorder()
              .record(new Event.BackupTaken(run.nowNs(), startedNs, primary.value(), label));
        });
  }

  StepResult mark(String name) throws UnresolvedTarget {
    // The WAL may have a point of that name from an earlier run.
    String label = name + "-" + run.world().wallClock().toEpochMilli();
    return onPrimary(
        "the restore point",
        (primary, startedNs) -> {
          points.put(name, backups().mark(primary, label));
          run.recorder().record(new Event.RestorePointSet(run.nowNs(), startedNs, name));
        });
  }

  private interface Work {
    void on(NodeName primary, long startedNs) throws IOException;
  }

  private StepResult onPrimary(String subject, Work work) throws UnresolvedTarget {
    NodeName primary =
        resolver.awaitLeader().orElseThrow(() -> new UnresolvedTarget(resolver.whyNoLeader()));
    return interruptibly(
        subject,
        () -> {
          try {
            work.on(primary, run.nowNs());
            return StepResult.met();
          } catch (Backups.Failed e) {
            return new StepResult.Missed(
                "%s failed on %s: %s".formatted(subject, primary, e.getMessage()), primary);
          } catch (IOException e) {
            return new StepResult.Unknown(
                "%s on %s has no result: %s".formatted(subject, primary, e.getMessage()), primary);
          }
        });
  }

  /** Precedes the end of the workload, which stands for the moment of the disaster. */
  void beforeEnd(BackupRestores promise, NodeName primary) {
    if (promise.losing().isPresent()) {
      atEnd = archiver(primary);
    }
  }

  private Optional<Backups.Archiver> archiver(NodeName primary) {
    try {
      return Optional.of(backups().archiver(primary));
    } catch (IOException e) {
      run.note("could not read pg_stat_archiver on %s: %s".formatted(primary, e.getMessage()));
      return Optional.empty();
    }
  }

  /** Makes the restores of a promise, except those to points that the steps did not reach. */
  void restore(BackupRestores promise, NodeName primary) {
    // A restore to a point completes the archive, so it comes after that of the archive as it is.
    for (String target :
        promise.points().stream()
            .sorted(Comparator.comparing(each -> !each.equals(BackupRestores.LATEST)))
            .toList()) {
      Optional<String> name =
          Optional.of(target).filter(each -> !each.equals(BackupRestores.LATEST));
      Optional<Backups.Point> point = name.map(points::get);
      if (name.isPresent() == point.isPresent()) {
        var order =
            new Backups.Order(
                primary,
                point,
                point.isPresent() || promise.losing().isEmpty(),
                promise.query().map(BackupRestores.Query::sql));
        Backups.Restored result =
            interruptibly("the restore to " + target, () -> backups().restore(order));
        long nowNs = run.nowNs();
        Optional<String> unknown = result.unknown();
        Optional<Long> archiveAgeNs = Optional.empty();
        if (!order.archivesFirst()) {
          Optional<Backups.Archiver> now = archiver(primary);
          if (atEnd.isEmpty() || now.isEmpty()) {
            unknown = unknown.or(() -> Optional.of("the state of the archiver is unknown"));
          } else if (now.get().files() != atEnd.get().files()) {
            archiveAgeNs = atEnd.get().idle().map(Duration::toNanos);
            if (archiveAgeNs.isEmpty()) {
              unknown =
                  unknown.or(
                      () -> Optional.of(primary + " archived its first file after the last write"));
            }
          }
        }
        run.recorder()
            .record(
                new Event.RestoreEnded(
                    nowNs,
                    nowNs - result.time().toNanos(),
                    name,
                    result.failure(),
                    unknown,
                    result.archiveFault(),
                    archiveAgeNs,
                    result.answer(),
                    result.rows()));
      }
    }
  }

  /** These programs can take hours. */
  private <T> T interruptibly(String subject, Supplier<T> work) {
    var result = new AtomicReference<Supplier<T>>();
    TaskGroup group = run.world().group(subject);
    try (var _ = Waiting.begin(run.world(), subject)) {
      Task task =
          group.spawnDedicated(
              subject,
              () -> {
                try {
                  T value = work.get();
                  result.set(() -> value);
                } catch (RuntimeException e) {
                  result.set(() -> {
                    throw e;
                  });
                }
              });
      run.interruption().await(task::isDone, POLL_INTERVAL, LIMIT);
      return Optional.ofNullable(result.get())
          .orElseThrow(() -> new EnvironmentFailed(subject + " did not end"))
          .get();
    } finally {
      group.kill();
    }
  }
}
