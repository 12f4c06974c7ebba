package dev.ordeal.agent.configuration;

import dev.ordeal.agent.configuration.values.ConfigurationLayer;
import dev.ordeal.agent.configuration.values.DcsKind;
import dev.ordeal.agent.configuration.values.LenientValues;
import dev.ordeal.agent.configuration.values.Section;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.nio.charset.MalformedInputException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads the local configuration: a YAML file, or a directory of {@code *.yml} and {@code *.yaml}
 * merged in the order of their names, overridden by the variables {@code PATRONI_…}. Without such a
 * file, the document in {@code PATRONI_CONFIGURATION} alone, or the variables alone.
 */
public final class ConfigurationReader {
  /** The variable that may contain a whole document. */
  public static final String VARIABLE = "PATRONI_CONFIGURATION";

  private ConfigurationReader() {}

  /**
   * Reads everything again; also for a reload.
   *
   * @param path as given on the command line
   * @param environment as {@code System.getenv()} returns it
   * @throws BadConfiguration with all problems, when any part is invalid or cannot be read
   */
  public static LocalConfiguration read(Optional<Path> path, Map<String, String> environment)
      throws BadConfiguration {
    var problems = new Problems();
    ConfigurationLayer document = documents(path, environment, problems);
    stopAt(problems);
    Optional<LocalConfiguration> configuration =
        LocalConfiguration.of(Section.of(document, problems), home(environment));
    stopAt(problems);
    return configuration.orElseThrow();
  }

  /** The problems of stores and tags that contradict each other. */
  public static List<String> warnings(LocalConfiguration configuration) {
    return Stream.concat(
            configuration.dcsWarning().stream(), TagRules.warnings(configuration.tags()).stream())
        .toList();
  }

  /** Whether the server and its tools must not inherit this variable, as it may hold a password. */
  public static boolean isAgentVariable(String name) {
    return name.startsWith(EnvironmentLayer.PREFIX) || name.equals("NOTIFY_SOCKET");
  }

  /** The file overridden by the environment. */
  static ConfigurationLayer documents(
      Optional<Path> path, Map<String, String> environment, Problems problems) {
    ConfigurationLayer above = EnvironmentLayer.of(environment);
    if (path.isPresent() && Files.exists(path.get())) {
      return withOneStore(files(path.get(), problems), above).under(above);
    }
    if (environment.containsKey(VARIABLE)) {
      return PlainYaml.read(VARIABLE, environment.getOrDefault(VARIABLE, ""), problems);
    }
    if (path.isPresent() && !above.values().containsKey("scope")) {
      problems.add(
          start(path.get()), "no such file", "specify a YAML file or a directory of YAML files");
    }
    return above;
  }

  /** A DCS address in the environment replaces the one in the file. */
  private static ConfigurationLayer withOneStore(
      ConfigurationLayer file, ConfigurationLayer environment) {
    Map<String, Object> values = new LinkedHashMap<>(file.values());
    for (DcsKind kind : DcsSections.KINDS) {
      for (String section : kind.names()) {
        Map<String, Object> above =
            LenientValues.mapOf(environment.values().getOrDefault(section, Map.of()));
        if (kind.addressKeys().stream().anyMatch(above::containsKey)
            && values.get(section) instanceof Map<?, ?> written) {
          Map<String, Object> rest = LenientValues.mapOf(written);
          rest.keySet().removeAll(kind.addressKeys());
          values.put(section, rest);
        }
      }
    }
    return new ConfigurationLayer(values, file.places());
  }

  private static ConfigurationLayer files(Path path, Problems problems) {
    if (!Files.isDirectory(path)) {
      return file(path, problems);
    }
    ConfigurationLayer merged = ConfigurationLayer.EMPTY;
    for (Path each : yamlFilesOf(path, problems)) {
      merged = merged.patchedBy(file(each, problems));
    }
    return merged;
  }

  private static List<Path> yamlFilesOf(Path directory, Problems problems) {
    try (Stream<Path> files = Files.list(directory)) {
      List<Path> found =
          files
              .filter(file -> file.getFileName().toString().matches(".+\\.ya?ml"))
              .filter(Files::isRegularFile)
              .sorted()
              .toList();
      if (found.isEmpty()) {
        problems.add(start(directory), "the directory contains no *.yml or *.yaml file", "");
      }
      return found;
    } catch (IOException unreadable) {
      problems.add(start(directory), "could not read the directory", "check its permissions");
      return List.of();
    }
  }

  private static ConfigurationLayer file(Path file, Problems problems) {
    try {
      return PlainYaml.read(file.toString(), Files.readString(file), problems);
    } catch (MalformedInputException notText) {
      problems.add(start(file), "the file is not valid UTF-8", "save it as UTF-8");
    } catch (IOException unreadable) {
      problems.add(start(file), "could not read the file: " + unreadable, "check its permissions");
    }
    return ConfigurationLayer.EMPTY;
  }

  private static Position start(Path file) {
    return new Position(file.toString(), 1, 1);
  }

  private static Path home(Map<String, String> environment) {
    return Path.of(environment.getOrDefault("HOME", System.getProperty("user.home")));
  }

  private static void stopAt(Problems problems) throws BadConfiguration {
    if (!problems.isEmpty()) {
      throw new BadConfiguration(problems.inOrder());
    }
  }
}
