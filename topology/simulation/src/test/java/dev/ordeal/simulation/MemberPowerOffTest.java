package dev.ordeal.simulation;

import static dev.ordeal.simulation.SimulationTestSupport.SECOND;
import static dev.ordeal.simulation.SimulationTestSupport.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.fault.PowerOff;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.environment.plan.StorePlan;
import dev.ordeal.environment.running.Probes;
import dev.ordeal.evidence.Reach;
import dev.ordeal.names.NodeName;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A member of the store loses power. */
final class MemberPowerOffTest {
  private static final Duration LIMIT = Duration.ofSeconds(20);

  @ParameterizedTest
  @EnumSource(StoreKind.class)
  void its_leader_is_silent_is_replaced_and_serves_again_after_the_fault(StoreKind store) {
    EnvironmentPlan plan =
        SimulationTestSupport.plan("three-nodes").withStore(StorePlan.usual(store, 3));
    SimulationTestSupport.run(
        plan,
        (world, environment) -> {
          Probes probes = environment.probes();
          NodeName off = probes.storeLeader(SECOND).orElseThrow();

          var fault = environment.faults().apply(new PowerOff(off));

          assertThat(fault.observeEffect(SECOND)).contains(off + " is silent");
          assertThat(probes.storeWrite(off, SECOND)).isEqualTo(Reach.SILENT);
          until(
              world,
              LIMIT,
              () -> probes.storeLeader(SECOND).filter(now -> !now.equals(off)).isPresent());
          fault.heal();
          until(world, LIMIT, () -> probes.storeWrite(off, SECOND) == Reach.ANSWERED);
        });
  }
}
