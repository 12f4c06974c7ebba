package dev.ordeal.simulation.consul;

import dev.ordeal.agent.policy.model.StoreCapability;
import dev.ordeal.contracts.dcs.DcsContract;
import java.time.Duration;
import java.util.Set;

/** Runs the store contract on the agent's adapter and a simulated Consul. */
final class SimulatedConsulDcsTest implements DcsContract {
  @Override
  public Set<StoreCapability> capabilities() {
    return Set.of(StoreCapability.HANDOVER, StoreCapability.SHARED_REVISIONS);
  }

  @Override
  public Duration slowElection() {
    return Duration.ofSeconds(7);
  }

  @Override
  public void at(TestBody body) {
    ConsulFixture.run(body::run);
  }
}
