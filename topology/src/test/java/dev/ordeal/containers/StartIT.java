package dev.ordeal.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.ordeal.containers.engine.ContainerEngine;
import dev.ordeal.contracts.start.StartContract;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.Plans;
import dev.ordeal.world.RealWorld;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The start of an environment of containers: the contract, and a start that is given up. */
@Tag("container")
@Tag("full")
final class StartIT implements StartContract {
  @Override
  public void on(EnvironmentPlan plan, TestBody body) throws Exception {
    try (var started = new Started(plan)) {
      body.run(RealWorld.of(2), started.environment);
    }
  }

  @Test
  void an_abandoned_start_ends_and_leaves_nothing() throws Exception {
    String name;
    try (var environment = new ContainerEnvironment(Plans.named("abandoned"), RealWorld.of(1))) {
      var started = CompletableFuture.supplyAsync(() -> catchThrowable(environment::start));
      name =
          Awaitility.await()
              .atMost(Started.PATIENCE)
              .ignoreException(IllegalStateException.class)
              .until(
                  () -> environment.containers().id(),
                  id -> !ContainerEngine.connect().labelled(id).isEmpty());

      environment.abandonStart();

      assertThat(started.get()).hasMessage("the start was interrupted");
    }
    assertThat(ContainerEngine.connect().labelled(name)).isEmpty();
  }
}
