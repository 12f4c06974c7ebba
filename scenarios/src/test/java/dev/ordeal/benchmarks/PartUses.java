package dev.ordeal.benchmarks;

import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.model.MemoryStatsConfig;
import com.github.dockerjava.api.model.Statistics;
import dev.ordeal.containers.engine.ContainerEngine;
import dev.ordeal.containers.engine.MemberContainer;
import dev.ordeal.containers.engine.PartUse;
import dev.ordeal.environment.EnvironmentFailed;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Queries the container engine for the resource use of containers. */
final class PartUses {
  private PartUses() {}

  /**
   * All of them at about the same instant.
   *
   * @throws EnvironmentFailed when the engine returns no statistics
   */
  static List<PartUse> now(ContainerEngine engine, List<MemberContainer> containers) {
    List<Answer> requests = new ArrayList<>();
    for (MemberContainer container : containers) {
      requests.add(engine.client().statsCmd(container.id()).withNoStream(true).exec(new Answer()));
    }
    List<PartUse> uses = new ArrayList<>();
    for (int i = 0; i < containers.size(); i++) {
      uses.add(use(containers.get(i), requests.get(i).await()));
    }
    return List.copyOf(uses);
  }

  private static PartUse use(MemberContainer container, Statistics statistics) {
    MemoryStatsConfig memory = statistics.getMemoryStats();
    var cpu = statistics.getCpuStats().getCpuUsage();
    if (memory == null || memory.getUsage() == null || cpu == null) {
      throw new EnvironmentFailed(
          container.name() + " is missing from the container statistics; check that it is running");
    }
    return new PartUse(
        container.name().value(),
        memory.getUsage() - inactiveFileBytes(memory),
        Duration.ofNanos(cpu.getTotalUsage()),
        Instant.parse(statistics.getRead()));
  }

  /** Inactive file pages, which the kernel reclaims when memory is short. */
  private static long inactiveFileBytes(MemoryStatsConfig memory) {
    var details = memory.getStats();
    if (details == null) {
      return 0;
    }
    // cgroup v1 has total_inactive_file, v2 only inactive_file.
    Long inactive =
        details.getTotalInactiveFile() == null
            ? details.getInactiveFile()
            : details.getTotalInactiveFile();
    return inactive == null ? 0 : inactive;
  }

  /** The single answer to a request without a stream. */
  private static final class Answer extends ResultCallback.Adapter<Statistics> {
    private static final long LIMIT_SECONDS = 20;
    private volatile @Nullable Statistics statistics;

    @Override
    public void onNext(Statistics answer) {
      statistics = answer;
    }

    Statistics await() {
      try (this) {
        boolean completed = awaitCompletion(LIMIT_SECONDS, TimeUnit.SECONDS);
        Statistics answer = statistics;
        if (completed && answer != null) {
          return answer;
        }
        throw new EnvironmentFailed(
            "could not get container statistics from the container engine; check that `docker"
                + " stats` works");
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new EnvironmentFailed("interrupted", e);
      } catch (IOException e) {
        throw new EnvironmentFailed(
            "could not get container statistics from the container engine: " + e, e);
      }
    }
  }
}
