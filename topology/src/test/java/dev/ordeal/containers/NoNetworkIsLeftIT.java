package dev.ordeal.containers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.containers.LifeIT.Stopwatch;
import dev.ordeal.containers.engine.ContainerEngine;
import dev.ordeal.containers.engine.MemberContainer;
import dev.ordeal.environment.plan.Plans;
import dev.ordeal.live.machine.Parallel;
import dev.ordeal.world.RealWorld;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Starts all containers of an environment, kills them together, starts them again and removes them,
 * without waiting for a cluster. An engine that has miscounted them would keep their network. That
 * is rare: a build tries three environments, {@code -Dordeal.environments=25} makes it 25.
 */
@Tag("container")
@Tag("full")
class NoNetworkIsLeftIT {
  private static final int ENVIRONMENTS = Integer.getInteger("ordeal.environments", 3);

  private final ContainerEngine engine = ContainerEngine.connect();

  @Test
  void no_environment_leaves_its_network() {
    for (int i = 1; i <= ENVIRONMENTS; i++) {
      String id = "ordeal-left-" + ProcessHandle.current().pid() + "-" + i;
      startAndEnd(id);
      assertThat(networksNamed(id)).isEmpty();
    }
  }

  private void startAndEnd(String id) {
    EnvironmentContainers containers =
        new EnvironmentContainers(
            engine, RealWorld.of(1), Plans.named("left"), Optional.empty(), id);
    Stopwatch watch = new Stopwatch();
    try {
      Parallel.forEach(containers.all(), member -> member.container().start());
      watch.print("start");
      watch.reset();
      Parallel.forEach(containers.members(), MemberContainer::kill);
      watch.print("kill");
      Parallel.forEach(containers.members(), MemberContainer::start);
      watch.print("kill and start");
    } finally {
      watch.reset();
      containers.remove();
      watch.print("end");
    }
  }

  /** As the engine lists them, including those that it has miscounted. */
  private List<String> networksNamed(String id) {
    return engine.client().listNetworksCmd().withNameFilter(id).exec().stream()
        .map(network -> network.getName())
        .toList();
  }
}
