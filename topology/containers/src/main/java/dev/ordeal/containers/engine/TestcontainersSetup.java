package dev.ordeal.containers.engine;

import java.util.Properties;
import org.jspecify.annotations.Nullable;
import org.testcontainers.utility.TestcontainersConfiguration;

/**
 * Configures Testcontainers where the user has not: the reaper is Ordeal's own image, because the
 * default one cannot be pulled everywhere. {@link ReaperBinding} decides where its port is
 * published.
 */
final class TestcontainersSetup {
  private static final String REAPER_IMAGE = "ryuk.container.image";
  private static final String REAPER = "ordeal/reaper:local";

  private TestcontainersSetup() {}

  static synchronized void apply() {
    TestcontainersConfiguration configuration = TestcontainersConfiguration.getInstance();
    Properties user = configuration.getUserProperties();
    setUnlessConfigured(configuration, user, REAPER_IMAGE, REAPER);
    // The reaper needs only the engine's socket, and many machines refuse privileged containers.
    setUnlessConfigured(configuration, user, "ryuk.container.privileged", "false");
    setUnlessConfigured(configuration, user, "checks.disable", "true");
  }

  /** The image of the reaper: Ordeal's, or the one that the user has configured. */
  static String reaper() {
    apply();
    String configured =
        TestcontainersConfiguration.getInstance().getEnvVarOrUserProperty(REAPER_IMAGE, REAPER);
    return configured == null ? REAPER : configured;
  }

  static boolean isReaper(@Nullable String image) {
    return reaper().equals(image);
  }

  private static void setUnlessConfigured(
      TestcontainersConfiguration configuration, Properties user, String name, String value) {
    String system = System.getProperty(name);
    if (system != null) {
      user.setProperty(name, system);
    } else if (configuration.getEnvVarOrUserProperty(name, null) == null) {
      user.setProperty(name, value);
    }
  }
}
