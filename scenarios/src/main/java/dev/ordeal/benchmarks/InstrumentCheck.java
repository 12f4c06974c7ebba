package dev.ordeal.benchmarks;

import dev.ordeal.certificate.Certification.InstrumentError;
import dev.ordeal.containers.ContainerEnvironment;
import dev.ordeal.terminal.SignalHandler;
import dev.ordeal.trials.FolderName;
import dev.ordeal.trials.JavaErrors;
import dev.ordeal.world.World;
import java.nio.file.Path;

/** Measures the error of Ordeal's own instruments for a certificate. */
public final class InstrumentCheck {
  private InstrumentCheck() {}

  /**
   * Injects outages of known length in an environment of its own and compares them with what is
   * measured.
   *
   * @param runs the folder for the folder of its run
   */
  public static InstrumentError measure(Path runs) {
    World world = JavaErrors.ofThisProcess().world(1);
    try (var environment = new ContainerEnvironment(Benchmarks.plan(), world);
        var _ = SignalHandler.removing(environment::close)) {
      environment.start();
      Path folder = runs.resolve(FolderName.of(world.wallClock(), "calibration"));
      Calibration found = CalibrationRun.on(environment, 1, world, folder);
      return new InstrumentError(
          world.wallClock(),
          found.rows().size(),
          found.worst().toNanos() / 1e9,
          Calibration.TOLERANCE.toNanos() / 1e9);
    }
  }
}
