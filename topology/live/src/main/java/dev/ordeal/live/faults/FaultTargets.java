package dev.ordeal.live.faults;

import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.running.Probes;
import dev.ordeal.live.machine.Machine;
import dev.ordeal.live.network.Addresses;
import dev.ordeal.live.sessions.JdbcConnector;
import dev.ordeal.names.NodeName;
import dev.ordeal.world.Moment;
import dev.ordeal.world.World;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/** The parts of a real environment on which faults act. */
public interface FaultTargets {
  EnvironmentPlan plan();

  World world();

  Addresses addresses();

  Probes probes();

  MemberNetwork network();

  Machine machine(NodeName member);

  Processes processes(NodeName node);

  /** Empty if its login is unknown. */
  Optional<JdbcConnector.Login> superuser();

  /** An action that fails while a member is not ready. */
  interface Attempt {
    void run() throws IOException;
  }

  /**
   * Repeats {@code attempt}, since faults are healed in parallel, and it may need another to end.
   */
  default void repeatUntilDone(Duration limit, Attempt attempt) throws IOException {
    Moment deadline = world().monotonic().plus(limit);
    while (true) {
      try {
        attempt.run();
        return;
      } catch (IOException e) {
        if (world().monotonic().isAfter(deadline)) {
          throw e;
        }
        world().sleep(Duration.ofMillis(100));
      }
    }
  }
}
