package dev.ordeal.containers;

import dev.ordeal.containers.configuration.Home;
import dev.ordeal.environment.plan.Images;
import dev.ordeal.environment.plan.StoreKind;
import java.util.List;

/**
 * Runs the {@code docker/setup} that came with the artifacts: it builds the images on a running
 * engine, and installs nothing. In a checkout the user or the launcher runs it.
 */
public final class ImageSetup {
  private static final InstallationScript SCRIPT = new InstallationScript("docker/setup");

  private static boolean done;

  private ImageSetup() {}

  /**
   * Runs the script at most once per process, and not where the user has configured all images.
   *
   * @throws dev.ordeal.environment.EnvironmentFailed when the script fails, with the reason
   */
  public static synchronized void ifNeeded() {
    if (!done && Home.isLaidOut() && Images.configured().needSetup(StoreKind.DEFAULT)) {
      SCRIPT.run("the images of the containers", List.of("--images-only"));
    }
    done = true;
  }
}
