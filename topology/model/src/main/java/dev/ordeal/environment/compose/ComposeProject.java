package dev.ordeal.environment.compose;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Compose files with what decides how Compose reads them. Exactly these files are read; {@link
 * #asComposeUp} adds those that Compose would find by itself.
 *
 * @param files as {@code --file}: later ones override earlier ones, and relative paths in all of
 *     them start at the folder of the first
 * @param profiles the active profiles
 * @param variables the files with variables, {@code --env-file}; {@code .env} in {@link #folder} if
 *     there is none
 */
public record ComposeProject(List<Path> files, List<String> profiles, List<Path> variables) {
  private static final JsonMapper JSON = JsonMapper.builder().build();
  private static final String PROBE = "probe";
  private static final Pattern LOGGED =
      Pattern.compile("level=(\\w+) msg=(\"(?:\\\\.|[^\"\\\\])*\"|\\S+)");

  public ComposeProject {
    if (files.isEmpty()) {
      throw new IllegalArgumentException("a Compose project needs at least one file");
    }
    files = List.copyOf(files);
    profiles = List.copyOf(profiles);
    variables = List.copyOf(variables);
  }

  /** A project of one Compose file. */
  public ComposeProject(Path file, List<String> profiles, Optional<Path> variables) {
    this(List.of(file), profiles, variables.stream().toList());
  }

  /**
   * The project that {@code docker compose up} starts. If the only one of {@code files} is a
   * folder, or a file that Compose reads in its folder without {@code --file}, the project has all
   * files that Compose reads there: those of {@code COMPOSE_FILE}, or else the override file too.
   * Without {@code profiles}, those of {@code COMPOSE_PROFILES} are active.
   *
   * @throws ComposeFailed if a folder has no Compose file, or Compose refuses the variables
   */
  public static ComposeProject asComposeUp(
      List<Path> files, List<String> profiles, List<Path> variables) throws ComposeFailed {
    Path first = files.getFirst();
    Path folder = Files.isDirectory(first) ? first : first.resolveSibling("");
    Model settings = probe(folder, variables, ComposeDefaults.VARIABLES);
    var defaults = new ComposeDefaults(folder, name -> settings.variable(List.of(), name));
    return new ComposeProject(
        files.size() == 1 ? defaults.filesWith(first) : files,
        profiles.isEmpty() ? defaults.profiles() : profiles,
        variables);
  }

  /** The first Compose file, by which messages name the project. */
  public Path file() {
    return files.getFirst();
  }

  /** The absolute path of the project's folder. */
  public Path folder() {
    return file().toAbsolutePath().normalize().resolveSibling("");
  }

  /**
   * The normalised model, {@code config --format json}: anchors, {@code extends}, variables and env
   * files are resolved, paths are absolute. Needs no engine.
   *
   * @throws ComposeFailed if Compose refuses the project or is not there
   */
  public Model read() throws ComposeFailed {
    return config(arguments(), "");
  }

  private static Model config(List<String> project, String input) throws ComposeFailed {
    List<String> arguments = new ArrayList<>(project);
    arguments.addAll(List.of("config", "--format", "json"));
    ComposeCommand.Answer answer = ComposeCommand.call(arguments, input);
    if (answer.code() != 0) {
      throw new ComposeFailed(reason(answer.err()));
    }
    try {
      return new Model(JSON.readTree(answer.out()), warnings(answer.err()));
    } catch (JacksonException unreadable) {
      throw new ComposeFailed(
          "could not parse the output of `compose config` as JSON: "
              + unreadable.getOriginalMessage());
    }
  }

  /**
   * The value that Compose would put into the file for a variable: that of this process, else of
   * {@code .env} or {@link #variables}. Empty if it is not set.
   *
   * <p>Compose resolves it in a project that has nothing else, since {@code config --environment}
   * is missing in older versions, and ambiguous for values of several lines.
   *
   * @throws ComposeFailed if Compose refuses the file with the variables or is not there
   */
  public Optional<String> variable(String name) throws ComposeFailed {
    return probe(folder(), variables, List.of(name)).variable(List.of(), name);
  }

  private static Model probe(Path folder, List<Path> variables, List<String> names)
      throws ComposeFailed {
    ObjectNode probe = JSON.createObjectNode().put("name", PROBE);
    ObjectNode service = probe.putObject("services").putObject(PROBE).put("image", PROBE);
    names.forEach(service.putArray("environment")::add);
    List<String> arguments =
        new ArrayList<>(
            List.of("--project-directory", folder.toAbsolutePath().toString(), "--file", "-"));
    variables.forEach(path -> arguments.addAll(List.of("--env-file", path.toString())));
    return config(arguments, probe.toString());
  }

  /** The arguments that name this project; a command of Compose follows them. */
  public List<String> arguments() {
    List<String> arguments = new ArrayList<>();
    files.forEach(path -> arguments.addAll(List.of("--file", path.toString())));
    profiles.forEach(profile -> arguments.addAll(List.of("--profile", profile)));
    variables.forEach(path -> arguments.addAll(List.of("--env-file", path.toString())));
    return arguments;
  }

  /** The last line that is not a warning. */
  private static String reason(String err) {
    return err.lines()
        .map(String::strip)
        .filter(line -> !line.isEmpty() && !line.contains("level=warning"))
        .reduce((_, last) -> last)
        .map(line -> line.replaceAll("\\s+", " "))
        .orElse(
            "Compose rejected the file without a message; check it with `docker compose config`");
  }

  private static List<String> warnings(String err) {
    return err.lines()
        .map(LOGGED::matcher)
        .filter(Matcher::find)
        .filter(logged -> logged.group(1).equals("warning"))
        .map(logged -> logged.group(2).replaceAll("^\"|\"$", "").replaceAll("\\\\(.)", "$1"))
        .distinct()
        .toList();
  }

  /**
   * What Compose printed.
   *
   * @param root with {@code services}, {@code networks}, {@code volumes}
   * @param warnings such as variables that are not set
   */
  public record Model(JsonNode root, List<String> warnings) {
    public Model {
      warnings = List.copyOf(warnings);
    }

    /**
     * The value of a variable in the environment of a service.
     *
     * @param first the services that are searched before all others, in order
     */
    public Optional<String> variable(List<String> first, String name) {
      JsonNode services = root.path("services");
      return Stream.concat(first.stream(), services.propertyNames().stream())
          .map(service -> services.path(service).path("environment").path(name))
          .filter(JsonNode::isValueNode)
          .filter(value -> !value.isNull())
          .findFirst()
          .map(value -> plain(value.asString()));
    }

    /** A text of the model as it reaches the container: Compose doubles dollar signs in it. */
    public static String plain(String text) {
      return text.replace("$$", "$");
    }
  }
}
