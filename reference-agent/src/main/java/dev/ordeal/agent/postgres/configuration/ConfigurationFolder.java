package dev.ordeal.agent.postgres.configuration;

import dev.ordeal.agent.configuration.ServerParameters;
import dev.ordeal.agent.postgres.process.ServerSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Locates the server's configuration: in the data directory or, as on Debian, in a separate one.
 */
public record ConfigurationFolder(ServerSettings settings) {

  /** {@code postgresql.conf}. */
  Path main() {
    return settings.configuration().file();
  }

  /** The user's original {@code postgresql.conf} under its new name. */
  Path base() {
    String name = String.valueOf(main().getFileName()).replaceFirst("\\.conf$", "");
    return main().resolveSibling(ServerParameters.baseFile(name));
  }

  /** {@code custom_conf}, which replaces the original file; never the agent's own file. */
  Optional<String> custom() {
    return settings
        .configuration()
        .original()
        .filter(file -> !main().resolveSibling(file).normalize().equals(main().normalize()));
  }

  /** {@code custom_conf} if there is no such file; the server then refuses to start. */
  public Optional<Path> missingCustom() {
    return custom().map(main()::resolveSibling).filter(Files::notExists);
  }

  boolean write(Path file, String text) throws IOException {
    return write(file, text.getBytes(StandardCharsets.UTF_8));
  }

  /** Replaces a file atomically; returns whether its content changed. */
  boolean write(Path file, byte[] text) throws IOException {
    return ConfigurationFiles.replace(file, text, permissions(file));
  }

  /**
   * Outside the data directory, other users' tools read the port from the main files; the access
   * rules stay restricted.
   */
  private String permissions(Path file) {
    if (settings.isConfiguredInData()) {
      return "rw-------";
    }
    return file.equals(main()) || file.equals(base()) ? "rw-r--r--" : "rw-r-----";
  }
}
