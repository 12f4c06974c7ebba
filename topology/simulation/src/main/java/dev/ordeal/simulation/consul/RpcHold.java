package dev.ordeal.simulation.consul;

import dev.ordeal.simulation.network.OsProcess;
import dev.ordeal.world.SimulatedWorld;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Simulates how Consul's servers and client agents retry a request during an election: for {@code
 * rpc_hold_timeout} they repeat it if there was no leader, and a read also if its connection was
 * lost.
 */
record RpcHold(SimulatedWorld world, OsProcess process, long nanos, RandomGenerator random) {
  private static final int JITTER_FRACTION = 16;

  /** One attempt at a request. */
  interface Attempt {
    void run(Consumer<ConsulResponse> answer);
  }

  /** A random time of up to a sixteenth of {@code nanos}. */
  static long jitter(long nanos, RandomGenerator random) {
    return nanos < JITTER_FRACTION ? 0 : random.nextLong(nanos / JITTER_FRACTION);
  }

  void repeat(Request request, Attempt attempt, Consumer<ConsulResponse> answer) {
    repeat(request, attempt, answer, world.nanos() + nanos);
  }

  private void repeat(Request request, Attempt attempt, Consumer<ConsulResponse> answer, long end) {
    attempt.run(response -> {
      boolean repeatable =
          ConsulResponse.NO_LEADER.equals(response)
              || (ConsulResponse.CONNECTION_LOST.equals(response) && request.isRead());
      if (repeatable && world.nanos() < end) {
        world.after(
            jitter(nanos, random),
            () -> process.handle(() -> repeat(request, attempt, answer, end)));
      } else {
        answer.accept(response);
      }
    });
  }
}
