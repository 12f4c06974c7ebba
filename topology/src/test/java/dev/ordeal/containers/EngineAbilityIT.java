package dev.ordeal.containers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.containers.engine.ContainerEngine;
import dev.ordeal.containers.engine.MemberReach;
import dev.ordeal.environment.plan.Images;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An engine on which every fault has been tested can do what faults need. */
@Tag("container")
class EngineAbilityIT {
  @Test
  void nothing_is_missing_here() {
    assertThat(EngineAbility.of(ContainerEngine.connect(), Images.configured()))
        .hasSizeGreaterThan(5)
        .allSatisfy(ability ->
            assertThat(ability.obstacle()).as(ability.name()).isEqualTo(Optional.empty()));
  }

  @Test
  void members_can_be_reached_from_here() {
    assertThat(MemberReach.findSurely(Images.configured().toxiproxy()))
        .isEqualTo(MemberReach.Finding.GIVEN);
  }
}
