package dev.ordeal.library;

import dev.ordeal.environment.plan.EnvironmentLibrary;
import dev.ordeal.language.ScenarioReader;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.stream.Stream;

/** A copy of the library whose environments all have {@code security: on}. */
final class SecuredLibrary {
  private SecuredLibrary() {}

  /** A folder {@code environments} next to a scenario comes before the built-in ones. */
  static Path copy(Path library, Path home) {
    Path copy = home.resolve("scenarios/target/secured-" + library.getFileName());
    try (Stream<Path> files = Files.walk(library)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Path target = copy.resolve(library.relativize(file));
        String environment = ScenarioReader.read(file, new Problems()).orElseThrow().basedOn();
        Path folder = Files.createDirectories(target.resolveSibling("environments"));
        Files.writeString(
            folder.resolve(environment + ".yaml"),
            EnvironmentLibrary.besideFile(file).source(environment).orElseThrow()
                + "security: on\n");
        Files.copy(file, target, StandardCopyOption.REPLACE_EXISTING);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return copy;
  }
}
