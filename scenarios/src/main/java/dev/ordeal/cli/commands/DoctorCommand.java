package dev.ordeal.cli.commands;

import dev.ordeal.cli.output.EngineCheck;
import dev.ordeal.cli.output.ImageCheck;
import dev.ordeal.containers.EngineAbility;
import dev.ordeal.containers.Environments;
import dev.ordeal.containers.ReferenceImage;
import dev.ordeal.containers.engine.ContainerEngine;
import dev.ordeal.environment.plan.Images;
import dev.ordeal.terminal.ExitCode;
import java.io.PrintWriter;
import java.lang.management.ManagementFactory;
import picocli.CommandLine.Command;

/** Checks whether this machine can run scenarios and prints the versions used. */
@Command(
    name = "doctor",
    description = {
      "Checks whether this machine can run scenarios.",
      "Prints the installed versions, and what the container engine can and cannot do."
    })
public final class DoctorCommand extends Subcommand {
  @Override
  ExitCode run() {
    PrintWriter out = out();
    out.println("java        " + Runtime.version());
    out.println("CPUs        " + Runtime.getRuntime().availableProcessors());
    if (ManagementFactory.getOperatingSystemMXBean()
        instanceof com.sun.management.OperatingSystemMXBean system) {
      out.printf(
          "memory      %d MiB, %d MiB free%n",
          system.getTotalMemorySize() >> 20, system.getFreeMemorySize() >> 20);
    }
    Environments.requireReach();
    ContainerEngine engine = ContainerEngine.connect();
    EngineCheck.printEngine(engine, out);
    boolean ready =
        new ImageCheck(engine::versions, ReferenceImage.isBuiltByRuns(Images.configured()))
            .check(Images.configured(), ContainerEngine.reaperImage(), out);
    if (ready) {
      EngineCheck.printAbilities(EngineAbility.of(engine, Images.configured()), out);
      Environments.tryReach();
    }
    out.println(ready ? "ready" : "not ready: run docker/setup");
    return ready ? ExitCode.HELD : ExitCode.COULD_NOT_RUN;
  }
}
