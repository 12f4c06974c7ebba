package dev.ordeal.containers.engine;

import com.github.dockerjava.api.model.Info;
import java.util.List;
import org.testcontainers.utility.ComparableVersion;

/**
 * Adapts Ordeal to a container engine that runs without root, whose networks are in a namespace of
 * its own.
 */
public final class RootlessEngine {
  private static final String SECURITY_OPTION = "name=rootless";

  private RootlessEngine() {}

  /** Whether the engine reports that it runs without root; Podman 4.3 does not. */
  public static boolean is(Info engine) {
    List<String> security = engine.getSecurityOptions();
    return security != null && security.contains(SECURITY_OPTION);
  }

  /**
   * Whether {@code --network host} is by default the network of the machine, from which the
   * engine's containers cannot be reached, as in Docker since 29.5.
   */
  static boolean detachesNetworks(Info engine) {
    String version = engine.getServerVersion();
    return is(engine)
        && version != null
        && new ComparableVersion(version).isGreaterThanOrEqualTo("29.5");
  }
}
