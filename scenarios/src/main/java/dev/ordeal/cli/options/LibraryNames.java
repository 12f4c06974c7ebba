package dev.ordeal.cli.options;

import dev.ordeal.containers.compose.CopyRequirements;
import dev.ordeal.language.Scenario;
import dev.ordeal.language.ScenarioReader;
import dev.ordeal.promises.Capability;
import dev.ordeal.world.TextFiles;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.Suggestion;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Resolves names of the scenario library, independent of the working directory. */
public final class LibraryNames {
  private static final String EXTENSION = ".yaml";

  private LibraryNames() {}

  /** The folder of the scenarios that Ordeal ships. */
  public static Path library() {
    return Path.of(System.getProperty("ordeal.home", "."), "scenarios", "library");
  }

  /** The file that {@code given} names; the user's own files take precedence over the library. */
  public static Path file(Path given) {
    if (Files.exists(given) || given.isAbsolute()) {
      return given;
    }
    return Stream.of(given.toString(), given + EXTENSION)
        .map(library()::resolve)
        .filter(Files::isRegularFile)
        .findFirst()
        .orElse(given);
  }

  /** The scenario in {@code file}; if there is none, the problem suggests the nearest name. */
  static Optional<Scenario> read(Path file, Problems problems) {
    return read(file, Optional.empty(), problems);
  }

  /** The same on another environment than its own, if one is chosen. */
  public static Optional<Scenario> read(
      Path file, Optional<ChosenEnvironment> environment, Problems problems) {
    if (Files.exists(file)) {
      return environment.isEmpty()
          ? ScenarioReader.read(file, problems)
          : ScenarioReader.read(file, environment.get().reference(), problems)
              .filter(scenario -> findsItsDisks(scenario, problems));
    }
    String name = file.toString().replaceFirst("(\\.ya?ml)?$", EXTENSION);
    List<String> all = all();
    Optional<String> nearest =
        all.stream()
            .filter(each -> each.endsWith("/" + name))
            .findFirst()
            .or(() -> Suggestion.nearest(name, all));
    return problems.none(
        new Position(file.toString(), 1, 1),
        "there is no such file",
        nearest
            .map(each -> "did you mean `" + each + "`?")
            .orElse("check the path, or see `ordeal list`"));
  }

  /** Only the container engine knows what storage a Compose environment uses. */
  private static boolean findsItsDisks(Scenario scenario, Problems problems) {
    int before = problems.size();
    scenario.needs().stream()
        .filter(need -> need.capability() == Capability.DISK_SPACE)
        .findFirst()
        .ifPresent(need -> CopyRequirements.checkDisks(scenario.plan(), need.place(), problems));
    return problems.size() == before;
  }

  private static List<String> all() {
    if (!Files.isDirectory(library())) {
      return List.of();
    }
    return TextFiles.below(library(), EXTENSION).stream()
        .map(file -> library().relativize(file).toString())
        .sorted()
        .toList();
  }

  /** The shortest name by which {@code file} can be run. */
  public static String of(Path file) {
    Path name = file.startsWith(library()) ? library().relativize(file) : file;
    return file(name).equals(file) ? name.toString() : file.toString();
  }

  /** The name of a YAML file without its folder and extension. */
  public static String baseName(Path file) {
    return String.valueOf(file.getFileName()).replaceFirst("\\.ya?ml$", "");
  }
}
