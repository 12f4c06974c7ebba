package dev.ordeal.environment.plan;

import dev.ordeal.environment.configuration.ImportedFiles;
import dev.ordeal.world.TextFiles;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.Suggestion;
import dev.ordeal.yaml.TextFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds environments by name: first in the given folders, in order, then among those that Ordeal
 * ships on its class path. Others are given by the path of their file.
 */
public final class EnvironmentLibrary {
  private static final List<String> SHIPPED =
      List.of(
          "three-nodes",
          "three-nodes-synchronous",
          "three-nodes-quorum",
          "three-nodes-least-times",
          "three-nodes-failsafe",
          "three-nodes-check-timeline",
          "five-stores",
          "three-nodes-fast-failover",
          "three-nodes-pooler");

  private static final List<String> EXTENSIONS = List.of(".yaml", ".yml");
  private static final String OWN_FOLDER = "environments";

  private final Path start;
  private final List<Path> folders;

  /**
   * @param start the folder from which relative paths are resolved
   */
  private EnvironmentLibrary(Path start, List<Path> folders) {
    this.start = start;
    this.folders = List.copyOf(folders);
  }

  /** The names of the environments that Ordeal ships. */
  public static List<String> shippedNames() {
    return SHIPPED;
  }

  /** Finds only shipped environments, and files by their path from the working directory. */
  public static EnvironmentLibrary shipped() {
    return new EnvironmentLibrary(Path.of(""), List.of());
  }

  /**
   * For a scenario in {@code folder}. Searches its subfolder {@code environments}, the folder
   * itself, the repository's environments if {@code ordeal.home} is set, and then the shipped ones.
   */
  public static EnvironmentLibrary beside(Path folder) {
    List<Path> folders = new ArrayList<>(List.of(folder.resolve(OWN_FOLDER), folder));
    String home = System.getProperty("ordeal.home");
    if (home != null) {
      folders.add(Path.of(home, "topology", "environments"));
    }
    return new EnvironmentLibrary(folder, folders);
  }

  /** The same for the scenario file {@code scenario}. */
  public static EnvironmentLibrary besideFile(Path scenario) {
    Path folder = scenario.toAbsolutePath().getParent();
    return folder == null ? shipped() : beside(folder);
  }

  /**
   * The environment with this name or file path; empty, with the problems noted, if there is none
   * or its file is wrong.
   *
   * @param position the position of the reference to it
   */
  public Optional<EnvironmentPlan> find(String name, Position position, Problems problems) {
    Optional<Path> file = file(name);
    if (file.isPresent()) {
      return Drafts.read(file.get(), problems);
    }
    if (SHIPPED.contains(name)) {
      return EnvironmentReader.read(name, name + ".yaml", shipped(name), problems);
    }
    return isPath(name)
        ? problems.none(
            position,
            "there is no file `" + name + "`",
            "use a path relative to the scenario, or the name of an environment")
        : problems.none(
            position, "there is no environment `" + name + "`", Suggestion.hint(name, names()));
  }

  /** The text of the environment with this name or file path; empty if there is none. */
  public Optional<String> source(String name) {
    return file(name)
        .flatMap(file -> TextFile.read(file, new Problems()))
        .or(() -> SHIPPED.contains(name) ? Optional.of(shipped(name)) : Optional.empty());
  }

  /**
   * The same, with the settings of the configuration files that it names in place of their names.
   * For a draft, the text that was observed for {@code plan}.
   */
  public Optional<String> sourceWithSettings(String name, EnvironmentPlan plan) {
    return Drafts.observedText(plan)
        .or(() -> source(name))
        .map(text -> ImportedFiles.expanded(file(name).orElse(Path.of(name)), text));
  }

  /** The file of the environment with this name or path; empty if it has none. */
  public Optional<Path> file(String name) {
    if (isPath(name)) {
      Path named = start.resolve(name).normalize();
      // An absolute path comes from the command line and overrides the run folder's copy.
      if (Path.of(name).isAbsolute() && Files.exists(named)) {
        return Optional.of(named);
      }
      // A run folder has a copy of the environment as it was at the time of the run.
      Path copy =
          start.resolve(OWN_FOLDER).resolve(EnvironmentReader.nameOf(Path.of(name)) + ".yaml");
      Path file = Files.exists(start.resolve("run.json")) && Files.exists(copy) ? copy : named;
      return Optional.of(file).filter(Files::exists);
    }
    return name.matches("[A-Za-z0-9_-]+")
        ? folders.stream().flatMap(folder -> inFolder(folder, name)).findFirst()
        : Optional.empty();
  }

  private static boolean isPath(String name) {
    return name.contains("/") || EXTENSIONS.stream().anyMatch(name::endsWith);
  }

  /**
   * The scenario's own folder may contain scenarios too, and one may have the name of an
   * environment.
   */
  private Stream<Path> inFolder(Path folder, String name) {
    return EXTENSIONS.stream()
        .map(ending -> folder.resolve(name + ending))
        .filter(Files::isRegularFile)
        .filter(file -> !folder.equals(start) || EnvironmentReader.declaresOne(file));
  }

  /** The names of all environments, those of folders first. */
  public List<String> names() {
    List<String> names = new ArrayList<>();
    for (Path folder : folders) {
      if (Files.isDirectory(folder)) {
        try (var files = Files.list(folder)) {
          files
              .filter(file -> EXTENSIONS.stream().anyMatch(file.toString()::endsWith))
              .filter(file -> !folder.equals(start) || EnvironmentReader.declaresOne(file))
              .map(EnvironmentReader::nameOf)
              .sorted()
              .forEach(names::add);
        } catch (IOException unreadable) {
          throw new UncheckedIOException(unreadable);
        }
      }
    }
    names.addAll(SHIPPED);
    return names.stream().distinct().toList();
  }

  private static String shipped(String name) {
    return TextFiles.resource(
        EnvironmentLibrary.class, "/dev/ordeal/environments/" + name + ".yaml");
  }
}
