package dev.ordeal.trials;

import dev.ordeal.checks.Check;
import dev.ordeal.engine.EventBroadcast;
import dev.ordeal.engine.Judgement;
import dev.ordeal.engine.ScenarioEngine;
import dev.ordeal.environment.plan.EnvironmentLibrary;
import dev.ordeal.environment.plan.KeptPasswords;
import dev.ordeal.environment.plan.YamlRewriter;
import dev.ordeal.environment.running.ApplicationCalls;
import dev.ordeal.environment.running.Environment;
import dev.ordeal.environment.running.RemoteEnvironment;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.evidence.RunDescription;
import dev.ordeal.evidence.RunFolder;
import dev.ordeal.evidence.RunWriter;
import dev.ordeal.language.Scenario;
import dev.ordeal.language.ScenarioSecrets;
import dev.ordeal.language.WorkloadPlan;
import dev.ordeal.safety.RunSafety;
import dev.ordeal.world.TextFiles;
import dev.ordeal.world.World;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** One run of one scenario, from the first event to the verdicts. */
public final class Trial {
  private final Scenario scenario;
  private final Path file;
  private final Environment environment;
  private final Path folder;
  private final RunDescription description;
  private final RunWriter writer;
  private final GuardedRecorder recorder;
  private final List<Consumer<Event>> listeners;
  private final ScenarioEngine engine;

  /**
   * Opens the run folder and begins the run.
   *
   * @param file the scenario file, whose name is recorded
   * @param folder must not hold a run yet
   * @param listeners further receivers of the events
   */
  public Trial(
      Scenario scenario,
      Path file,
      long seed,
      World world,
      Environment environment,
      Path folder,
      List<Consumer<Event>> listeners) {
    this.scenario = scenario;
    this.file = file;
    this.environment = environment;
    this.folder = folder;
    this.listeners = listeners;
    description = RunDescriptions.of(scenario, file, seed, world);
    writer =
        RunWriter.open(folder, description, ScenarioSecrets.removedFrom(scenario.text()), world);
    keepEnvironmentFile();
    recorder = new GuardedRecorder(writer, () -> interrupt("the evidence could not be written"));
    engine =
        new ScenarioEngine(
            world,
            environment,
            scenario,
            recorder,
            listeners,
            Optional.of(new RunFolder(folder).logs()));
  }

  /**
   * Copies the environment file into the run folder, so that the run can be judged without the
   * original.
   */
  private void keepEnvironmentFile() {
    environmentText()
        .ifPresent(text -> {
          Path kept = KeptEnvironment.file(folder, description);
          TextFiles.save(kept, text);
        });
  }

  private Optional<String> environmentText() {
    return EnvironmentLibrary.besideFile(file)
        .sourceWithSettings(scenario.basedOn(), scenario.plan())
        .map(KeptPasswords::removedFrom);
  }

  /** Aborts the trial at its next pause. May be called from any thread. */
  public void interrupt(String reason) {
    environment
        .remote()
        .ifPresentOrElse(remote -> remote.interrupt(reason), () -> engine.interrupt(reason));
  }

  /** Runs the scenario, judges the recorded evidence and writes the page of the run. */
  public Result run(ScenarioEngine.Preparation preparation) {
    record(preparation);
    return judge();
  }

  /** Runs the scenario. Afterwards the environment is no longer needed. */
  void record(ScenarioEngine.Preparation preparation) {
    try (writer) {
      recorder.during(() ->
          environment
              .remote()
              .ifPresentOrElse(this::runRemotely, () -> engine.run(describing(preparation))));
    }
  }

  private void runRemotely(RemoteEnvironment remote) {
    RemoteRun.run(
        remote,
        new RemoteEnvironment.Order(
            YamlRewriter.write("", scenario.root(), (_, value) -> value.text()),
            environmentText().orElseThrow(),
            description.seed(),
            scenario.offset(),
            OrdealVersion.release()),
        new EventBroadcast(recorder, listeners),
        () -> writer.describe(RunDescriptions.completed(description, environment)));
  }

  /** Judges the recorded evidence and writes the page of the run. */
  Result judge() {
    Result result = judgeWithoutPage();
    StoredPage.write(new RunFolder(folder), scenario, result.evidence(), result.judgement());
    return result;
  }

  /** The same for a run whose folder may not be kept. */
  Result judgeWithoutPage() {
    var run = new RunFolder(folder);
    Evidence evidence = run.read();
    Judgement judgement = Judgement.of(scenario, evidence);
    StoredVerdict.write(run, judgement, evidence);
    return new Result(folder, evidence, judgement, scenario.promises());
  }

  /** Completes the description of the run once the environment runs. */
  private ScenarioEngine.Preparation describing(ScenarioEngine.Preparation preparation) {
    return new ScenarioEngine.Preparation() {
      @Override
      public void prepare(Environment ready) {
        preparation.prepare(ready);
        writer.describe(RunDescriptions.completed(description, environment));
      }

      @Override
      public boolean isClusterWarm() {
        return preparation.isClusterWarm();
      }

      @Override
      public boolean suppliesApplication() {
        return preparation.suppliesApplication();
      }

      @Override
      public ApplicationCalls startApplication(
          Environment ready, WorkloadPlan.ApplicationLoad load) {
        ApplicationCalls started = preparation.startApplication(ready, load);
        RunDescription completed = RunDescriptions.completed(description, environment);
        var versions = new TreeMap<>(completed.versions());
        versions.putAll(started.versions());
        writer.describe(completed.withVersions(versions));
        return started;
      }
    };
  }

  /**
   * The evidence and the verdicts.
   *
   * @param promises the checks that gave them, without that of the steps
   */
  public record Result(Path folder, Evidence evidence, Judgement judgement, List<Check> promises) {
    public Result {
      promises = List.copyOf(promises);
    }

    /** Computes the safety facts. */
    public RunSafety safety() {
      return RunSafety.of(evidence, judgement.verdicts());
    }
  }
}
