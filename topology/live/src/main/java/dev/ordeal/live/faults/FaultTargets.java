package dev.ordeal.live.faults;

import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.running.Probes;
import dev.ordeal.live.machine.Machine;
import dev.ordeal.live.network.Addresses;
import dev.ordeal.live.sessions.JdbcConnector;
import dev.ordeal.names.NodeName;
import dev.ordeal.world.World;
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
}
