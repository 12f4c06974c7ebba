package dev.ordeal.junit;

import dev.ordeal.engine.ScenarioEngine;
import dev.ordeal.environment.Application;
import dev.ordeal.environment.running.ApplicationCalls;
import dev.ordeal.environment.running.Environment;
import dev.ordeal.language.Scenario;
import dev.ordeal.language.WorkloadPlan;
import dev.ordeal.live.application.InProcessCalls;
import java.nio.file.Path;

/** Starts a JUnit test's own code as the application of a run, once the environment is prepared. */
record SuppliedApplication(ScenarioEngine.Preparation preparation, Application.Starter starter)
    implements ScenarioEngine.Preparation {
  /**
   * @param isOnEngineHost whether the run takes place in another process
   * @throws AssertionError if the test's code cannot be the application of this run
   */
  static void require(Scenario scenario, Path file, boolean isOnEngineHost) {
    if (scenario.workload().application().filter(load -> load.http().isEmpty()).isEmpty()) {
      throw new AssertionError(
          file
              + " does not call the test's code; set `application: { rate: 50/s }` in its workload,"
              + " without `image` or `service`");
    }
    if (isOnEngineHost) {
      throw new AssertionError(
          "this process cannot reach the engine's containers, so its code cannot be the"
              + " application; run it from an image, with `application: { image: ... }` in "
              + file);
    }
  }

  @Override
  public void prepare(Environment environment) {
    preparation.prepare(environment);
  }

  @Override
  public boolean suppliesApplication() {
    return true;
  }

  @Override
  public ApplicationCalls startApplication(
      Environment environment, WorkloadPlan.ApplicationLoad load) {
    return InProcessCalls.start(starter, environment.database().orElseThrow());
  }
}
