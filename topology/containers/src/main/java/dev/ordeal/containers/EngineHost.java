package dev.ordeal.containers;

import dev.ordeal.containers.engine.MemberReach;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.plan.Images;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Runs Ordeal's command line in a container on the engine's host, for processes that cannot reach
 * the containers of an environment.
 *
 * @param script absolute, or relative to the installation folder
 * @param variables the environment variables that decide whether it is needed
 */
public record EngineHost(String script, Map<String, String> variables) {
  public EngineHost {
    variables = Map.copyOf(variables);
  }

  /** Uses the script of the installation. */
  public static EngineHost ofThisProcess() {
    return new EngineHost("docker/ordeal/run-on-engine-host", System.getenv());
  }

  /**
   * Whether members can be reached only there. The variable {@code ORDEAL_WHERE} decides if it is
   * {@code engine} or {@code here}; an engine that does not run yet will be one of this machine.
   */
  public boolean isNeeded() {
    return switch (variables.getOrDefault("ORDEAL_WHERE", "")) {
      case "engine" -> true;
      case "here" -> false;
      default -> !lacksEngine() && !isReachable();
    };
  }

  private static boolean isReachable() {
    return switch (MemberReach.findSurely(Images.configured().toxiproxy())) {
      case LIKELY, GIVEN -> true;
      // Without an image nothing could be tested, but the engine is known to be remote.
      case MISSING, UNKNOWN -> false;
    };
  }

  /** Whether no engine runs on this machine, which {@link ImageSetup} reports with the remedy. */
  private boolean lacksEngine() {
    return !variables.containsKey("DOCKER_HOST")
        && System.getProperty("os.name", "").equals("Linux")
        && sockets().noneMatch(EngineHost::listens);
  }

  /** Where Testcontainers looks for an engine. */
  private Stream<Path> sockets() {
    Path home = Path.of(variables.getOrDefault("HOME", "/"));
    return Stream.of(
        Path.of("/var/run/docker.sock"),
        Path.of(variables.getOrDefault("XDG_RUNTIME_DIR", "/run")).resolve("docker.sock"),
        home.resolve(".docker/run/docker.sock"),
        home.resolve(".docker/desktop/docker.sock"));
  }

  private static boolean listens(Path socket) {
    try (SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
      return channel.connect(UnixDomainSocketAddress.of(socket));
    } catch (IOException e) {
      return false;
    }
  }

  /**
   * Runs a command of Ordeal and waits for its end. A message on standard error names the file with
   * its output.
   *
   * @param arguments files and folders by absolute paths; what the command writes there is copied
   *     back
   * @throws EnvironmentFailed when it ended without a verdict, with the last lines of its output
   */
  public void run(List<String> arguments) {
    try {
      Path output = Files.createTempFile("ordeal-", ".log");
      // Outside a checkout the image is built from the jars of this process.
      Map<String, String> jars =
          Map.of("ORDEAL_CLASSPATH", System.getProperty("java.class.path", ""));
      Process process = new InstallationScript(script).start(output, arguments, jars);
      process.getOutputStream().close();
      InstallationScript.report(
          "containers are not reachable from this process, so Ordeal runs in a container on the"
              + " engine's host; see its progress in "
              + output);
      int code = await(process);
      String lastLines = InstallationScript.lastLines(output);
      Files.delete(output);
      if (!isVerdict(code)) {
        throw new EnvironmentFailed(
            "could not run Ordeal in a container on the engine's host; last lines of its output:\n"
                + lastLines);
      }
    } catch (IOException e) {
      throw new EnvironmentFailed("could not run " + script + ": " + e.getMessage(), e);
    }
  }

  /** Whether a run ended with evidence: promises held, were broken, or are inconclusive. */
  private static boolean isVerdict(int code) {
    return code == 0 || code == 1 || code == 3;
  }

  private static int await(Process process) {
    // The script ends the run and removes its containers.
    var end = new Thread(process::destroy, "end of the run on the engine's host");
    Runtime.getRuntime().addShutdownHook(end);
    try {
      int code = process.waitFor();
      Runtime.getRuntime().removeShutdownHook(end);
      return code;
    } catch (InterruptedException e) {
      process.destroy();
      Thread.currentThread().interrupt();
      throw new EnvironmentFailed("interrupted while waiting for the run on the engine's host", e);
    }
  }
}
