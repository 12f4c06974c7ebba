package dev.ordeal.environment.compose;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The files and profiles that Compose chooses in a folder when its command line names none.
 *
 * @param variable the value of one of {@link #VARIABLES}, from the shell or an env file
 */
record ComposeDefaults(Path folder, Function<String, Optional<String>> variable) {
  private static final String FILE = "COMPOSE_FILE";
  private static final String SEPARATOR = "COMPOSE_PATH_SEPARATOR";
  private static final String PROFILES = "COMPOSE_PROFILES";

  static final List<String> VARIABLES = List.of(FILE, SEPARATOR, PROFILES);

  /** In Compose's order of preference, as are the {@link #OVERRIDES}. */
  private static final List<String> NAMES =
      List.of("compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml");

  private static final List<String> OVERRIDES =
      List.of(
          "compose.override.yml",
          "compose.override.yaml",
          "docker-compose.override.yml",
          "docker-compose.override.yaml");

  /**
   * All files that Compose reads if {@code given} is the folder or one of them; otherwise only it.
   *
   * @throws ComposeFailed if it is the folder, and that has no Compose file
   */
  List<Path> filesWith(Path given) throws ComposeFailed {
    List<Path> files = files();
    if (!Files.isDirectory(given)) {
      Path whole = given.toAbsolutePath().normalize();
      return files.stream().anyMatch(file -> file.toAbsolutePath().normalize().equals(whole))
          ? files
          : List.of(given);
    }
    if (files.isEmpty()) {
      throw new ComposeFailed(
          "could not find a Compose file in this folder; name the file, such as `compose.yaml`");
    }
    return files;
  }

  private List<Path> files() {
    List<String> listed = items(FILE, value(SEPARATOR).orElse(File.pathSeparator));
    if (!listed.isEmpty()) {
      return listed.stream().map(name -> folder.resolve(name).normalize()).toList();
    }
    return first(NAMES).stream()
        .flatMap(file -> Stream.concat(Stream.of(file), first(OVERRIDES).stream()))
        .toList();
  }

  List<String> profiles() {
    return items(PROFILES, ",");
  }

  private Optional<Path> first(List<String> names) {
    return names.stream().map(folder::resolve).filter(Files::isRegularFile).findFirst();
  }

  private List<String> items(String name, String separator) {
    return value(name).stream()
        .flatMap(Pattern.compile(Pattern.quote(separator))::splitAsStream)
        .map(String::strip)
        .filter(item -> !item.isEmpty())
        .toList();
  }

  private Optional<String> value(String name) {
    return variable.apply(name).filter(text -> !text.isEmpty());
  }
}
