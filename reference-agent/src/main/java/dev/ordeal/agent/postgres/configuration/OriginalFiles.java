package dev.ordeal.agent.postgres.configuration;

import dev.ordeal.agent.configuration.ServerParameters;
import dev.ordeal.agent.postgres.process.ServerSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Preserves the user's configuration files: the original {@code postgresql.conf} under its new
 * name, {@code pg_hba.conf} and {@code pg_ident.conf}. Each has a copy {@code NAME.backup} in the
 * data directory, from which a missing file is restored.
 */
final class OriginalFiles {
  private static final Logger LOG = LoggerFactory.getLogger("patroni");

  private final ServerSettings settings;
  private final ConfigurationFolder folder;
  private final Path main;
  private final Path base;

  OriginalFiles(ServerSettings settings) {
    this.settings = settings;
    this.folder = new ConfigurationFolder(settings);
    this.main = folder.main();
    this.base = folder.base();
  }

  /**
   * Renames the original file once. If the renamed file is lost, the agent's own file must not
   * replace it: it would include itself, and the server would not start.
   */
  void keepBase() throws IOException {
    if (Files.exists(base) && !text(base).contains("include '" + base.getFileName() + "'")) {
      return;
    }
    if (Files.exists(main) && !ServerParameters.isAgents(text(main))) {
      Files.move(main, base, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    } else if (!restoreFromCopy(base)) {
      if (Files.exists(main)) {
        LOG.warn(
            "{} is missing and has no backup, so parameters set only there revert to their"
                + " defaults; copy it from another node",
            base);
      }
      folder.write(base, "");
    }
  }

  /** Restores missing access rules, without which the server does not start. */
  void restore() throws IOException {
    for (Path file : rules()) {
      if (!Files.exists(file)) {
        restoreFromCopy(file);
      }
    }
  }

  /** Updates the copies of changed files. */
  void copy() throws IOException {
    copy(base);
    for (Path file : rules()) {
      copy(file);
    }
  }

  private List<Path> rules() {
    return List.of(settings.hostRules(), settings.userRules());
  }

  private void copy(Path file) throws IOException {
    if (Files.exists(file)) {
      ConfigurationFiles.replace(inData(file.getFileName() + ".backup"), Files.readAllBytes(file));
    }
  }

  /**
   * Restores a file from its copy or, if the configuration is outside the data directory, from
   * initdb's file.
   */
  private boolean restoreFromCopy(Path file) throws IOException {
    String name = String.valueOf(file.getFileName());
    boolean original = file.equals(base);
    for (String each : List.of(name + ".backup", name, original ? "postgresql.conf" : name)) {
      Path source = inData(each);
      if (Files.exists(source) && !(original && ServerParameters.isAgents(text(source)))) {
        folder.write(file, Files.readAllBytes(source));
        LOG.info("restored missing file {} from {}", file, source);
        return true;
      }
    }
    return false;
  }

  private Path inData(String name) {
    return settings.dataDirectory().resolve(name);
  }

  /** ISO 8859-1 accepts every byte: comments may be in any encoding. */
  private static String text(Path file) throws IOException {
    return Files.readString(file, StandardCharsets.ISO_8859_1);
  }
}
