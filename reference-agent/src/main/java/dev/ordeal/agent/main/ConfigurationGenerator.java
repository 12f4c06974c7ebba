package dev.ordeal.agent.main;

import dev.ordeal.agent.configuration.GeneratedConfiguration;
import dev.ordeal.agent.configuration.GeneratedConfiguration.Host;
import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.postgres.configuration.RunningServerDescription;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** Writes an initial configuration. */
final class ConfigurationGenerator {
  private ConfigurationGenerator() {}

  /** Returns the exit code; errors go to standard error. */
  static int run(Arguments arguments, Map<String, String> environment) {
    try {
      String text =
          arguments.action() == Arguments.Action.GENERATE_SAMPLE
              ? GeneratedConfiguration.sample(host(), environment)
              : GeneratedConfiguration.of(
                  new RunningServerDescription(arguments.dsn().orElse(""), environment).answer(),
                  host(),
                  environment);
      if (arguments.configuration().isPresent()) {
        write(arguments.configuration().get(), text);
      } else {
        System.out.print(text);
      }
      return 0;
    } catch (PortFailure | IOException e) {
      System.err.println(
          "could not generate the configuration: "
              + (e instanceof PortFailure ? e.getMessage() : e));
      return 1;
    }
  }

  private static void write(Path file, String text) throws IOException {
    Path folder = file.toAbsolutePath().getParent();
    if (folder != null) {
      Files.createDirectories(folder);
    }
    Files.writeString(file, text);
  }

  private static Host host() {
    try {
      InetAddress address = InetAddress.getLocalHost();
      return new Host(address.getHostName(), address.getHostAddress());
    } catch (UnknownHostException e) {
      return new Host(GeneratedConfiguration.TO_DO, GeneratedConfiguration.TO_DO);
    }
  }
}
