package dev.ordeal.cli;

import dev.ordeal.engine.ScenarioEngine;
import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.plan.EnvironmentLibrary;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.running.Environment;
import dev.ordeal.environment.running.RemoteEnvironment;
import dev.ordeal.evidence.Recorder;
import dev.ordeal.language.Scenario;
import dev.ordeal.language.ScenarioReader;
import dev.ordeal.live.kubernetes.InsideJob;
import dev.ordeal.trials.JavaErrors;
import dev.ordeal.trials.OrdealVersion;
import dev.ordeal.world.AtomicFile;
import dev.ordeal.world.World;
import dev.ordeal.yaml.Located;
import dev.ordeal.yaml.LocatedYaml;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The program of Ordeal's Job on Kubernetes. */
public record JobMain(Scenario scenario, World world) implements InsideJob.ReadScenario {
  public static void main(String[] unused) throws IOException, InterruptedException {
    var output = new FileOutputStream(FileDescriptor.out);
    System.setOut(System.err);
    InsideJob.serve(System.in, output, JobMain::read);
    System.exit(0);
  }

  private static JobMain read(RemoteEnvironment.Order order, String name) throws IOException {
    if (!order.version().equals(OrdealVersion.release())) {
      throw new UnsupportedProject(
          "the image has Ordeal %s, but this is Ordeal %s; build it again with docker/kubernetes/job-image"
              .formatted(OrdealVersion.release(), order.version()));
    }
    Path folder = Files.createTempDirectory("ordeal-");
    Path environment = AtomicFile.save(folder.resolve(name + ".yaml"), order.environment());
    var problems = new Problems();
    var reference = new Located<>(new Position(name, 1, 1), environment.toString());
    Scenario scenario =
        LocatedYaml.read("scenario", order.scenario(), problems)
            .flatMap(root ->
                ScenarioReader.read(
                    ScenarioReader.on(reference, root),
                    order.scenario(),
                    EnvironmentLibrary.shipped(),
                    problems))
            .orElseThrow(() ->
                new UnsupportedProject(
                    "the Job could not read the scenario: " + problems.inOrder().getFirst()));
    return new JobMain(
        scenario.with(scenario.plan(), order.offset()),
        JavaErrors.ofThisProcess().world(order.seed()));
  }

  @Override
  public EnvironmentPlan plan() {
    return scenario.plan();
  }

  @Override
  public void run(
      Environment environment,
      Recorder recorder,
      Runnable started,
      Consumer<Consumer<String>> interruptible) {
    var engine =
        new ScenarioEngine(world, environment, scenario, recorder, List.of(), Optional.empty());
    interruptible.accept(engine::interrupt);
    engine.run(ready -> {
      ready.start();
      started.run();
    });
  }
}
