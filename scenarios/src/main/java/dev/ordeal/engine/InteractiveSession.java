package dev.ordeal.engine;

import dev.ordeal.environment.running.Environment;
import dev.ordeal.evidence.Recorder;
import dev.ordeal.language.Step;
import dev.ordeal.language.StepReader;
import dev.ordeal.world.World;
import dev.ordeal.yaml.Problems;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Runs single steps on a running environment, as a scenario would, without load, sensors or
 * verdicts; the marks of each fault go to the recorder. Only {@link #interrupt} may be called while
 * a step is running.
 */
public final class InteractiveSession implements AutoCloseable {
  private final RunContext run;
  private final StepRunner steps;
  private final StepReader reader;

  /** The current leader becomes the first leader. */
  public InteractiveSession(World world, Environment environment, Recorder recorder) {
    run = RunContext.of(world, environment, recorder, List.of());
    steps = new StepRunner(run, Optional.empty(), false);
    reader = new StepReader(environment.plan());
    steps.resolver().rememberFirstLeader();
  }

  /**
   * The step in {@code text}; empty if it is invalid or is not valid in this environment.
   *
   * @param file the name of the text in problems
   */
  public Optional<Step> read(String file, String text, Problems problems) {
    return reader.read(file, text, problems);
  }

  /** Runs the step and returns when its faults have taken effect or failed. */
  public void run(Step step) {
    steps.run(step);
    steps.injector().awaitEffectChecks();
    steps.operations().awaitAnswers();
  }

  /** The faults that can be healed now, oldest first. */
  public List<InForce> inForce() {
    List<InForce> found = new ArrayList<>();
    for (FaultInForce fault : steps.injector().inForce()) {
      var applied = fault.applied();
      found.add(
          new InForce(
              applied.fault().yamlName(),
              applied.targets(),
              applied.means(),
              age(fault.sinceNs())));
    }
    steps
        .operations()
        .maintenanceSinceNs()
        .ifPresent(sinceNs ->
            found.add(
                new InForce("maintenance", List.of("every agent"), "REST API", age(sinceNs))));
    return found;
  }

  /**
   * Heals every fault and ends maintenance mode.
   *
   * @return the number of faults healed, with maintenance mode counted as one
   */
  public int healAll() {
    return steps.healEverything();
  }

  private Duration age(long sinceNs) {
    return Duration.ofNanos(run.nowNs() - sinceNs);
  }

  /** Aborts the current step and every later one. May be called from any thread. */
  public void interrupt(String reason) {
    run.interruption().request(reason);
  }

  /** Ends all tasks; unhealed faults stay in force. */
  @Override
  public void close() {
    steps.close();
  }

  /** A fault in force and its age. */
  public record InForce(String fault, List<String> targets, String means, Duration age) {
    public InForce {
      targets = List.copyOf(targets);
    }
  }
}
