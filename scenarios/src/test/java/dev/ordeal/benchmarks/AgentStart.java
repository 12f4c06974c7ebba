package dev.ordeal.benchmarks;

import dev.ordeal.containers.engine.MemberContainer;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.live.machine.ExecAnswer;
import java.time.Duration;
import java.time.temporal.ChronoUnit;

/**
 * Measures how long a node's agent takes to become ready after it was killed and started again
 * beside its running server. One command inside the container measures the time, so that no latency
 * of the engine is included.
 */
final class AgentStart {
  private static final Duration LIMIT = Duration.ofSeconds(30);
  private static final Duration ENGINE_LIMIT = Duration.ofSeconds(20);

  /**
   * Prints how many microseconds passed from the command that starts the agent until {@code GET
   * /readiness} returned 200: the server is the leader or a streaming replica.
   */
  private static final String SCRIPT =
      """
      set -euo pipefail
      kill -KILL "$(agent-pid)"
      while agent-pid >/dev/null; do sleep 0.05; done
      now() { echo "${EPOCHREALTIME/[!0-9]/}"; }
      ready() {
        local line
        exec 3<>"/dev/tcp/127.0.0.1/$1" || return 1
        printf 'GET /readiness HTTP/1.0\\r\\n\\r\\n' >&3
        read -r line <&3 || return 1
        [[ $line == *' 200 '* ]]
      }
      exec {nothing}<> <(:)
      from=$(now)
      setsid start-agent </dev/null >/dev/null 2>&1 &
      until (ready "$1") 2>/dev/null; do
        if (($(now) - from > $2)); then echo 'it is not ready' >&2; exit 3; fi
        read -r -t 0.01 -u "$nothing" || true
      done
      echo "$(($(now) - from))"
      """;

  private AgentStart() {}

  /**
   * Restarts the agent of {@code node} and returns how long that took.
   *
   * @throws EnvironmentFailed where no agent ran, or it was not ready within half a minute
   */
  static Duration on(MemberContainer node) {
    ExecAnswer answer =
        node.exec(
            "postgres",
            LIMIT.plus(ENGINE_LIMIT),
            "bash",
            "-c",
            SCRIPT,
            "agent-start",
            String.valueOf(ServicePorts.REST),
            String.valueOf(LIMIT.toNanos() / 1_000));
    if (!answer.ok()) {
      throw new EnvironmentFailed(
          "could not restart the agent of " + node.name() + ": " + answer.describe());
    }
    return Duration.of(Long.parseLong(answer.output().strip()), ChronoUnit.MICROS);
  }
}
