package dev.ordeal.junit;

import dev.ordeal.containers.EngineHost;
import dev.ordeal.engine.Judgement;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.evidence.RunFolder;
import dev.ordeal.language.Scenario;
import dev.ordeal.language.ScenarioReader;
import dev.ordeal.trials.KeptEnvironment;
import dev.ordeal.trials.ShellCommand;
import dev.ordeal.trials.StoredPage;
import dev.ordeal.trials.Trial;
import dev.ordeal.yaml.Located;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A run in Ordeal's image on the engine's host, whose evidence is judged here.
 *
 * @param scenario empty if its environment is a draft
 * @param environment that of {@code --environment}
 */
record RunOnEngineHost(
    Optional<Scenario> scenario,
    Path file,
    Optional<String> environment,
    Optional<String> agent,
    Optional<String> store,
    long seed) {
  /**
   * Runs the scenario.
   *
   * @param folder the run folder, empty
   * @throws EnvironmentFailed when there is no evidence, with the reason
   */
  Trial.Result run(EngineHost engine, Path folder) {
    try {
      Path arrival = Files.createTempDirectory(folder.toAbsolutePath().getParent(), "arriving-");
      try {
        engine.run(arguments(arrival));
      } finally {
        take(arrival, folder);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("could not write " + folder, e);
    }
    var run = new RunFolder(folder);
    Evidence evidence = run.read();
    Scenario judged = scenario.orElseGet(() -> onObserved(folder, evidence));
    Judgement judgement = Judgement.of(judged, evidence);
    // The page names the run folder.
    StoredPage.write(run, judged, evidence, judgement);
    return new Trial.Result(folder, evidence, judgement, judged.promises());
  }

  /** The scenario on what was observed in place of a draft, which the run folder keeps. */
  private Scenario onObserved(Path folder, Evidence evidence) {
    String kept = KeptEnvironment.file(folder.toAbsolutePath(), evidence.run()).toString();
    var problems = new Problems();
    return ScenarioReader.read(file, new Located<>(new Position(kept, 1, 1), kept), problems)
        .orElseThrow(() -> new EnvironmentFailed(problems.inOrder().getFirst().toString()));
  }

  private List<String> arguments(Path runs) {
    Path absolute = file.toAbsolutePath().normalize();
    List<String> arguments =
        ShellCommand.arguments("run", absolute, environment, agent, store, false);
    arguments.addAll(List.of("--seed", Long.toString(seed), "--runs", runs.toString()));
    return arguments;
  }

  /** Moves what came back, even of a run that failed, to its place. */
  private static void take(Path arrival, Path folder) throws IOException {
    List<Path> arrived;
    try (Stream<Path> found = Files.list(arrival)) {
      arrived = found.toList();
    }
    if (!arrived.isEmpty()) {
      Files.delete(folder);
      Files.move(arrived.getFirst(), folder);
    }
    Files.delete(arrival);
  }
}
