package dev.ordeal.containers.engine;

import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.live.machine.ExecAnswer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Reads the resource use of each node's agent process, excluding its guardian, from /proc. */
public final class AgentUses {
  private static final Duration LIMIT = Duration.ofSeconds(20);

  /**
   * Prints resident memory in KiB, CPU time and the instant, both in milliseconds, threads, and
   * open files.
   */
  private static final String SCRIPT =
      """
      set -euo pipefail
      pid=$(agent-pid)
      stat=$(cat "/proc/$pid/stat")
      set -- ${stat##*) }
      ticks=$(getconf CLK_TCK)
      resident=$(sed -n 's/^Rss: *\\([0-9]*\\) kB/\\1/p' "/proc/$pid/smaps_rollup")
      used=$(((${12} + ${13}) * 1000 / ticks))
      threads=("/proc/$pid/task"/*)
      files=("/proc/$pid/fd"/*)
      echo "$resident $used $(date +%s%3N) ${#threads[@]} ${#files[@]}"
      """;

  private AgentUses() {}

  /**
   * One for each node.
   *
   * @throws EnvironmentFailed where a node has no agent that runs
   */
  public static List<AgentUse> now(List<MemberContainer> nodes) {
    return nodes.stream().map(AgentUses::use).toList();
  }

  private static AgentUse use(MemberContainer node) {
    ExecAnswer answer = node.exec("postgres", LIMIT, "bash", "-c", SCRIPT);
    if (!answer.ok()) {
      throw new EnvironmentFailed(
          "could not read the resource use of the agent of "
              + node.name()
              + ": "
              + answer.describe());
    }
    String[] fields = answer.output().strip().split(" ", -1);
    var use =
        new PartUse(
            "agent of " + node.name().value(),
            Long.parseLong(fields[0]) << 10,
            Duration.ofMillis(Long.parseLong(fields[1])),
            Instant.ofEpochMilli(Long.parseLong(fields[2])));
    return new AgentUse(use, Integer.parseInt(fields[3]), Integer.parseInt(fields[4]));
  }
}
