package dev.ordeal.agent.postgres.process;

import dev.ordeal.agent.configuration.KnownParameters;
import dev.ordeal.agent.cycle.PortFailure;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Queries the installed {@code postgres} program for its parameters. */
public final class InstalledServer {
  private static final Logger LOG = LoggerFactory.getLogger("patroni");
  private static final Duration LIMIT = Duration.ofSeconds(10);

  private final ServerSettings settings;
  private @Nullable KnownParameters parameters;

  public InstalledServer(ServerSettings settings) {
    this.settings = settings;
  }

  /**
   * The supported parameters. Retries after a timeout; if the program cannot run, parameters are
   * not checked.
   */
  public synchronized KnownParameters parameters() {
    KnownParameters known = parameters;
    if (known != null) {
      return known;
    }
    try {
      known = KnownParameters.of(print("--version"), print("--describe-config"));
    } catch (PortFailure.Refused e) {
      LOG.warn(
          "PostgreSQL parameters will not be validated: {}; check postgresql.bin_dir",
          e.getMessage());
      known = KnownParameters.UNCHECKED;
    } catch (PortFailure.Unavailable e) {
      return KnownParameters.UNCHECKED;
    }
    parameters = known;
    return known;
  }

  /** Refused if the program cannot run. */
  public int majorVersion() {
    String version = print("--version");
    return KnownParameters.majorVersionIn(version)
        .orElseThrow(() -> new PortFailure.Refused("unrecognized server version: " + version));
  }

  private String print(String option) {
    return PostgresTool.runOrFail(settings.command("postgres", option), Map.of(), LIMIT);
  }
}
