package dev.ordeal.calibration;

import dev.ordeal.containers.ContainerEnvironment;
import dev.ordeal.language.Scenario;
import dev.ordeal.trials.Trial;
import dev.ordeal.world.World;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Runs and judges a normal run in which the proxy is repeatedly stopped for a known time. */
final class CalibrationRun {
  /** The number of planted outages. */
  static final int OUTAGES = 20;

  /** The intended length of each outage. */
  static final Duration LENGTH = Duration.ofSeconds(1);

  /** Writes per second; few writers, so that waiting ones do not delay the end of an outage. */
  static final int RATE = 250;

  private static final String FILE = "calibration.yaml";

  private CalibrationRun() {}

  /**
   * @param environment a running and steady environment
   * @param folder the folder for the evidence; must not contain a run yet
   */
  static Calibration on(ContainerEnvironment environment, long seed, World world, Path folder) {
    var planted = new PlantedOutages(environment, world, LENGTH);
    var trial = new Trial(scenario(), Path.of(FILE), seed, world, planted, folder, List.of());
    Trial.Result result = trial.run(_ -> {});
    return Calibration.of(result.evidence(), planted.planted());
  }

  static Scenario scenario() {
    String text =
        """
        scenario: outages of known length
        environment: three-nodes
        workload: { writes: %d/s, writers: 4 }
        offset: none
        steps:
        %spromises:
          writes-out: { at-most: 2s }
        """
            .formatted(RATE, "  - after: 2s\n    pause: proxy\n".repeat(OUTAGES));
    return TestBench.scenario(FILE, text);
  }
}
