package dev.ordeal.adopt;

import dev.ordeal.environment.compose.ComposeProject.Model;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * A service of the normalised model.
 *
 * @param image its image; of one that is built, the names of the recipe and its folder
 * @param command entrypoint and command
 * @param files what is mounted from this machine, with the paths in the container
 * @param built the folder from which the image is built; empty if it is not
 * @param ports the ports that it exposes or publishes, as in the container
 * @param project where configuration files are searched
 */
record ComposeService(
    String name,
    String image,
    List<String> command,
    SortedMap<String, String> environment,
    List<MountedFile> files,
    Optional<Path> built,
    List<Integer> ports,
    JsonNode json,
    ProjectFolder project) {
  private static final List<String> USUAL_NAMES =
      List.of("patroni.yml", "patroni.yaml", "haproxy.cfg");
  private static final Pattern SEPARATORS = Pattern.compile("[\\s;&|()\"'`]+");
  private static final int MOST_LEVELS = 4;
  private static final long LARGEST_CONFIGURATION = 1 << 20;

  ComposeService {
    command = List.copyOf(command);
    environment = Collections.unmodifiableSortedMap(new TreeMap<>(environment));
    files = List.copyOf(files);
    ports = List.copyOf(ports);
  }

  /** A file or folder of this machine, and where it is in the container. */
  record MountedFile(Path source, String target) {}

  /** All services, in the order of the model. */
  static List<ComposeService> all(JsonNode model, ProjectFolder project) {
    return model.path("services").properties().stream()
        .map(service -> of(service.getKey(), service.getValue(), model, project))
        .toList();
  }

  private static ComposeService of(
      String name, JsonNode json, JsonNode model, ProjectFolder project) {
    List<String> command = new ArrayList<>(texts(json.path("entrypoint")));
    command.addAll(texts(json.path("command")));
    SortedMap<String, String> environment = new TreeMap<>();
    json.path("environment")
        .properties()
        .forEach(variable ->
            environment.put(
                variable.getKey(),
                variable.getValue().isNull() ? "" : Model.plain(variable.getValue().asString())));
    JsonNode build = json.path("build");
    Optional<Path> context =
        Optional.of(build.path("context").asString(""))
            .filter(path -> path.startsWith("/"))
            .map(Path::of);
    String recipe =
        context
            .map(folder -> folder.getFileName() + " " + build.path("dockerfile").asString(""))
            .map(names -> names.replace('/', ' '))
            .orElse("");
    return new ComposeService(
        name,
        json.path("image").asString(recipe).toLowerCase(Locale.ROOT),
        command,
        environment,
        files(json, model),
        context,
        ports(json),
        json,
        project);
  }

  private static List<String> texts(JsonNode list) {
    return list.values().stream().map(word -> Model.plain(word.asString())).toList();
  }

  private static List<MountedFile> files(JsonNode service, JsonNode model) {
    List<MountedFile> files = new ArrayList<>();
    for (JsonNode volume : service.path("volumes").values()) {
      if (volume.path("type").asString("").equals("bind")) {
        files.add(
            new MountedFile(
                Path.of(volume.path("source").asString()), volume.path("target").asString()));
      }
    }
    for (String kind : List.of("configs", "secrets")) {
      for (JsonNode used : service.path(kind).values()) {
        String source = used.path("source").asString();
        String file = model.path(kind).path(source).path("file").asString("");
        String usual = (kind.equals("secrets") ? "/run/secrets/" : "/") + source;
        String target = used.path("target").asString(usual);
        if (!file.isEmpty()) {
          files.add(
              new MountedFile(
                  Path.of(file), target.startsWith("/") ? target : "/run/secrets/" + target));
        }
      }
    }
    return files;
  }

  private static List<Integer> ports(JsonNode service) {
    return Stream.concat(
            service.path("ports").values().stream().map(port -> port.path("target").asInt(0)),
            service.path("expose").values().stream()
                .map(port -> port.asString("").replaceFirst("/.*", ""))
                .filter(port -> port.matches("\\d{1,5}"))
                .map(Integer::parseInt))
        .filter(port -> port > 0)
        .distinct()
        .sorted()
        .toList();
  }

  /** Whether its command line, or a shell command in it, calls one of these programs. */
  boolean runs(String... programs) {
    List<String> wanted = List.of(programs);
    return command.stream()
        .flatMap(SEPARATORS::splitAsStream)
        .map(word -> word.substring(word.lastIndexOf('/') + 1))
        .anyMatch(wanted::contains);
  }

  /** Entrypoint and command as one text. */
  String commandLine() {
    return String.join(" ", command);
  }

  /** Whether one of its variables begins so. */
  boolean hasVariable(String prefix) {
    return environment.keySet().stream().anyMatch(name -> name.startsWith(prefix));
  }

  /** The value of the first of these variables that is set and not empty. */
  Optional<String> variable(String... names) {
    return Stream.of(names)
        .map(environment::get)
        .filter(value -> value != null && !value.isBlank())
        .map(value -> value)
        .findFirst();
  }

  /**
   * The configuration files that the container sees, as far as they are on this machine: mounted
   * ones first, then those beside the recipe of its image.
   *
   * @param name matches the names of such files
   */
  List<Path> configuration(Pattern name) {
    List<Path> found = new ArrayList<>();
    for (MountedFile file : files) {
      if (Files.isDirectory(file.source())) {
        found.addAll(inFolder(file.source(), namedBelow(file.target()), name));
      } else if (Files.isRegularFile(file.source())
          && (matches(name, file.source()) || matches(name, Path.of(file.target())))) {
        found.add(file.source());
      }
    }
    if (found.isEmpty()) {
      built
          .filter(Files::isDirectory)
          .ifPresent(folder -> found.addAll(inFolder(folder, List.of(), name)));
    }
    return found;
  }

  /** The paths below a folder of the container that the command line names, from that folder. */
  List<String> namedBelow(String target) {
    String prefix = target.endsWith("/") ? target : target + "/";
    return command.stream()
        .flatMap(SEPARATORS::splitAsStream)
        .filter(word -> word.startsWith(prefix))
        .map(word -> word.substring(prefix.length()).replaceFirst("^/+", ""))
        .toList();
  }

  /** A folder outside the project is not listed: only {@code named} and usual names are tried. */
  private List<Path> inFolder(Path folder, List<String> named, Pattern name) {
    if (project.contains(folder)) {
      return below(folder, name);
    }
    return Stream.concat(named.stream(), USUAL_NAMES.stream())
        .map(folder::resolve)
        .filter(file -> matches(name, file) && Files.isRegularFile(file))
        .distinct()
        .toList();
  }

  private static boolean matches(Pattern name, Path file) {
    return name.matcher(String.valueOf(file.getFileName())).matches();
  }

  private static List<Path> below(Path folder, Pattern name) {
    try (var files =
        Files.find(
            folder,
            MOST_LEVELS,
            (file, attributes) ->
                attributes.isRegularFile()
                    && attributes.size() < LARGEST_CONFIGURATION
                    && matches(name, file))) {
      return files.sorted().toList();
    } catch (IOException | java.io.UncheckedIOException unreadable) {
      // A data folder, most likely, which belongs to another user.
      return List.of();
    }
  }

  /** The file of this machine behind a path in the container, such as that of a secret. */
  Optional<Path> onThisMachine(String pathInContainer) {
    return files.stream()
        .filter(file -> file.target().equals(pathInContainer))
        .map(MountedFile::source)
        .findFirst();
  }
}
