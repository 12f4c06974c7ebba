package dev.ordeal.engine;

import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.running.ApplicationCalls;
import dev.ordeal.environment.running.Environment;
import dev.ordeal.environment.running.Operation;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Phase;
import dev.ordeal.evidence.Recorder;
import dev.ordeal.evidence.SecretMask;
import dev.ordeal.language.Scenario;
import dev.ordeal.language.ScenarioSecrets;
import dev.ordeal.language.Step;
import dev.ordeal.language.StepAction;
import dev.ordeal.language.WorkloadPlan;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.World;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Runs one scenario on one environment: start, warm up, steps, heal everything, settle, collect. It
 * uses only the ports of the environment and reports only through events. An instance runs once.
 */
public final class ScenarioEngine {
  private final RunContext run;
  private final Scenario scenario;
  private final Optional<Path> logs;

  /**
   * @param evidence where events are written
   * @param listeners further receivers of events, such as a progress line
   * @param logs the folder for the logs of all components; empty to keep none
   */
  public ScenarioEngine(
      World world,
      Environment environment,
      Scenario scenario,
      Recorder evidence,
      List<Consumer<Event>> listeners,
      Optional<Path> logs) {
    var all = new ArrayList<>(listeners);
    all.add(RunCaveats.limits(scenario, world instanceof SimulatedWorld, this::note));
    this.run = RunContext.of(world, environment, evidence, all, ScenarioSecrets.of(scenario));
    this.scenario = scenario;
    this.logs = logs;
  }

  /** Makes the environment ready: starts it, recycles it, or does nothing if it is steady. */
  public interface Preparation {
    void prepare(Environment environment);

    /** Whether the cluster is reused from an earlier trial, so that a short warm-up is enough. */
    default boolean isClusterWarm() {
      return false;
    }

    /** Whether {@link #startApplication} has code for a scenario that names no container. */
    default boolean suppliesApplication() {
      return false;
    }

    /** Starts the scenario's application on the prepared environment. */
    default ApplicationCalls startApplication(
        Environment environment, WorkloadPlan.ApplicationLoad load) {
      return environment.start(load.http().orElseThrow());
    }
  }

  /**
   * Runs the scenario and always leaves the environment healed; closing the environment is up to
   * the caller. The evidence records whether the run was completed.
   *
   * @throws RuntimeException when Ordeal itself failed; the evidence is closed all the same
   */
  public void run(Preparation preparation) {
    Recorder recorder = run.recorder();
    recorder.record(new Event.PhaseStarted(recorder.nowNs(), Phase.START));
    RunCaveats.planned(scenario, run.world() instanceof SimulatedWorld).forEach(run::note);
    ScenarioRunner runner;
    try {
      if (ScenarioSecrets.areMissing(scenario)) {
        throw new UnsupportedProject(
            "the secrets were removed from this copy of the scenario; run the"
                + " original file, or replace each "
                + SecretMask.HIDDEN);
      }
      if (scenario.workload().application().filter(load -> load.http().isEmpty()).isPresent()
          && !preparation.suppliesApplication()) {
        throw new UnsupportedProject(
            "the scenario's application has no `image` or `service`; add one, or supply its code by"
                + " ScenarioTests.with");
      }
      scenario.workload().idle().ifPresent(idle -> run.environment().requireSessions(idle.count()));
      scenario
          .workload()
          .application()
          .flatMap(WorkloadPlan.ApplicationLoad::http)
          .ifPresent(run.environment()::require);
      requireImagesOfUpdates();
      preparation.prepare(run.environment());
      RunCaveats.observed(scenario, run.environment()).forEach(run::note);
      // Ports exist only once the environment runs.
      runner = new ScenarioRunner(run, scenario, preparation.isClusterWarm(), logs);
      runner.prepare(preparation);
    } catch (RuntimeException failure) {
      keepLogs();
      recorder.record(
          new Event.RunEnded(recorder.nowNs(), false, "not started: " + EvidenceText.of(failure)));
      throw run.masking().of(failure);
    }
    runner.run();
  }

  private void requireImagesOfUpdates() {
    for (StepAction action : scenario.steps().stream().map(Step::action).distinct().toList()) {
      if (action instanceof StepAction.RollingUpdate(var image, var patroni)) {
        run.environment()
            .requireImages(
                scenario.plan().nodes().stream()
                    .map(node -> new Operation.UpdateNode(node, image, patroni))
                    .toList());
      }
    }
  }

  /**
   * The time from the warm-up to the first step, derived from the seed of {@code world}: trials
   * have to hit every part of an agent's cycle.
   */
  public static Duration offset(Scenario scenario, World world) {
    return ScenarioRunner.randomDuration(Duration.ZERO, scenario.offset(), world.random("offset"));
  }

  private void note(Event.Note note) {
    run.note(note);
  }

  /** The logs of an environment that did not become ready show why. */
  private void keepLogs() {
    try {
      logs.ifPresent(folder -> run.masking().collect(folder, run.environment()::collectLogs));
    } catch (RuntimeException unreadable) {
      run.note("could not save the logs: " + EvidenceText.of(unreadable));
    }
  }

  /** Aborts the run at its next pause; it still heals and closes. May be called from any thread. */
  public void interrupt(String reason) {
    run.interruption().request(reason);
    run.environment().abandonStart();
  }
}
