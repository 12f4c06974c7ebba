package dev.ordeal.cli.results;

import dev.ordeal.engine.Judgement;
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.evidence.RunDescription;
import dev.ordeal.evidence.RunFolder;
import dev.ordeal.safety.RunSafety;
import dev.ordeal.trials.AgentDescription;
import dev.ordeal.trials.FinishedTrial;
import dev.ordeal.trials.RepeatCommand;
import dev.ordeal.trials.Simulation;
import dev.ordeal.trials.StoreChoice;
import dev.ordeal.trials.Trial;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * One run and its verdicts, as every format shows it.
 *
 * @param scenario the name of the scenario file, without extension
 * @param agent the agent with its times: {@code patroni:20/1/3}
 * @param store empty for the default kind
 * @param world {@code containers} or {@code simulated}
 * @param folder the run folder
 * @param duration from the first event to the last, in the time of the run's world
 * @param judgement empty if the run could not be run
 * @param failure why it could not be run; empty if it was
 * @param repeat the command that repeats the run
 */
public record RunResult(
    String scenario,
    String title,
    String environment,
    String agent,
    Optional<String> store,
    String world,
    long seed,
    Path folder,
    Duration duration,
    Optional<Judgement> judgement,
    String failure,
    String repeat,
    RunSafety safety) {

  /** The result of {@code run}. */
  public static RunResult of(Trial.Result result) {
    return of(result.folder(), result.evidence(), result.judgement(), result.safety());
  }

  /** The result of a run that was judged, at its end or again. */
  public static RunResult of(
      Path folder, Evidence evidence, Judgement judgement, RunSafety safety) {
    RunDescription run = evidence.run();
    return new RunResult(
        withoutExtension(run.scenarioFile()),
        run.scenario(),
        run.environment(),
        RepeatCommand.agentWithTimes(run),
        named(StoreChoice.of(run)),
        run.world(),
        run.seed(),
        folder,
        Duration.ofNanos(evidence.events().stream().mapToLong(Event::atNs).max().orElse(0)),
        Optional.of(judgement),
        "",
        RepeatCommand.of(run, folder),
        safety);
  }

  /** The result of one of several trials. */
  public static RunResult of(FinishedTrial trial) {
    var plan = trial.set().scenario().plan();
    return new RunResult(
        trial.set().name(),
        trial.set().scenario().title(),
        plan.name(),
        AgentDescription.of(plan),
        named(StoreChoice.of(plan)),
        trial.set().world(),
        trial.seed(),
        trial.folder(),
        LastEvent.time(new RunFolder(trial.folder()).events()),
        trial.judgement(),
        trial.failure(),
        trial.set().again(1, trial.seed()),
        trial.safety());
  }

  /**
   * The agent, the world unless it is containers, and the store unless it is the default: {@code
   * reference:5/1/2, simulated}.
   */
  public String agentLabel() {
    return agent
        + (world.equals(Simulation.WORLD) ? ", " + world : "")
        + store.map(name -> ", " + name).orElse("");
  }

  private static Optional<String> named(StoreChoice store) {
    return store.kind() == StoreKind.DEFAULT ? Optional.empty() : Optional.of(store.toString());
  }

  private static String withoutExtension(String file) {
    return file.replaceFirst("\\.ya?ml$", "");
  }
}
