package dev.ordeal.cli.commands;

import dev.ordeal.cli.options.ChosenEnvironment;
import dev.ordeal.cli.options.InputErrors;
import dev.ordeal.cli.options.Seeds;
import dev.ordeal.cli.options.StoreOption;
import dev.ordeal.containers.Environments;
import dev.ordeal.containers.SpareEnvironment;
import dev.ordeal.containers.compose.CopyRequirements;
import dev.ordeal.containers.engine.ContainerEngine;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.running.Environment;
import dev.ordeal.host.EnvironmentHost;
import dev.ordeal.host.EnvironmentIntroduction;
import dev.ordeal.host.control.ControlServer;
import dev.ordeal.host.control.ControlSocketFolder;
import dev.ordeal.promises.Capability;
import dev.ordeal.terminal.ExitCode;
import dev.ordeal.terminal.SignalHandler;
import dev.ordeal.terminal.TerminalText;
import dev.ordeal.trials.AgentDescription;
import dev.ordeal.trials.JavaErrors;
import dev.ordeal.trials.StoreChoice;
import dev.ordeal.world.DurationText;
import dev.ordeal.world.Moment;
import dev.ordeal.world.World;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Starts an environment and keeps it running for interactive use. */
@Command(
    name = "up",
    description = {
      "Starts an environment and keeps it up until Ctrl-C or `down`.",
      "Prints its addresses. If this process is killed, the environment is removed."
    })
public final class UpCommand extends Subcommand {
  @Parameters(
      paramLabel = "ENVIRONMENT",
      description = "Environment file, or a name from topology/environments.")
  private String requested = "";

  @Mixin private StoreOption store = new StoreOption();

  @Option(
      names = "--spare",
      description = "Keeps a spare environment ready for `down --take-spare`.")
  private boolean spare;

  @Option(
      names = "--seed",
      paramLabel = "N",
      description = "Seed for all random choices (default: random).")
  private @Nullable Long seed;

  @Override
  boolean startsContainers() {
    return !spare;
  }

  @Override
  ExitCode run() {
    var problems = new Problems();
    // Interactive use includes every fault, so {@code skew} too.
    Optional<EnvironmentPlan> plan =
        ChosenEnvironment.plan(requested, new Position(requested, 1, 1), problems)
            .flatMap(own -> onChosenStore(own, problems))
            .map(EnvironmentPlan::withSkewableClocks);
    // A copy with a spare is refused below, without contacting the engine or pulling images.
    if (plan.isPresent() && problems.isEmpty() && !spare) {
      CopyRequirements.check(List.of(plan.get()), problems);
    }
    if (plan.isEmpty() || !problems.isEmpty()) {
      InputErrors.addAll(problems, errors);
      throw invalidInput();
    }
    if (spare && !plan.get().offers(Capability.RECYCLING)) {
      throw invalidInput("--spare is not supported for Compose environments; omit it");
    }
    TerminalText.notes(problems).forEach(out()::println);
    hold(plan.get(), Seeds.orRandom(seed));
    return ExitCode.HELD;
  }

  private Optional<EnvironmentPlan> onChosenStore(EnvironmentPlan own, Problems problems) {
    return store.text().isEmpty()
        ? Optional.of(own)
        : StoreChoice.read(store.text().get(), problems)
            .flatMap(choice -> choice.of(own, problems));
  }

  private void hold(EnvironmentPlan plan, long chosenSeed) {
    World world = JavaErrors.ofThisProcess().world(chosenSeed);
    PrintWriter out = out();
    Environment environment = Environments.of(plan, world);
    Optional<SpareEnvironment> spareEnvironment =
        spare ? Optional.of(new SpareEnvironment(plan, world)) : Optional.empty();
    var host =
        new EnvironmentHost(
            world, out, spareEnvironment, name -> ContainerEngine.connect().labelled(name));
    try (var _ =
            SignalHandler.install(
                () -> {
                  host.requestEnd();
                  environment.abandonStart();
                },
                () -> {
                  host.remove();
                  environment.close();
                });
        var controlServer =
            ControlServer.open(ControlSocketFolder.userDefault(), plan.name(), host)) {
      out.println(controlServer.name() + " is starting, seed " + chosenSeed);
      out.println("agent: " + AgentDescription.explained(plan));
      out.flush();
      Moment from = world.monotonic();
      environment.start();
      host.hold(
          environment,
          EnvironmentIntroduction.of(
              "%s is up after %s."
                  .formatted(
                      controlServer.name(), DurationText.seconds(world.monotonic().since(from))),
              controlServer.name(),
              environment));
    } finally {
      host.markEnded();
      environment.close();
    }
  }
}
