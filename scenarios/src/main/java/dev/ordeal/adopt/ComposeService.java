package dev.ordeal.adopt;

import dev.ordeal.environment.compose.ComposeProject.Model;
import dev.ordeal.environment.configuration.PatroniFile;
import dev.ordeal.environment.configuration.PatroniStore;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.TextFile;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** A service in Compose's normalized model. */
record ComposeService(String name, JsonNode json) {
  private static final Pattern BETWEEN_COMMANDS = Pattern.compile("[;&|\\n]+");
  private static final Pattern BETWEEN_WORDS = Pattern.compile("[\\s\"']+");

  /** What precedes a program: wrappers, their options, and assignments of variables. */
  private static final Pattern WRAPPER =
      Pattern.compile(
          "|-.*|\\w+=.*|postgres|(.*/)?(tini|dumb-init|env|exec|gosu|su-exec|(ba)?sh|python3?"
              + "|[^/]*entrypoint[^/]*)");

  /** All services, in the order of the numbers in their names: node2 comes before node10. */
  static List<ComposeService> all(JsonNode model) {
    return model.path("services").properties().stream()
        .map(service -> new ComposeService(service.getKey(), service.getValue()))
        .sorted(
            Comparator.comparingInt((ComposeService service) -> service.name().length())
                .thenComparing(ComposeService::name))
        .toList();
  }

  /** The name of its image without registry, owner and tag. */
  String imageName() {
    return json.path("image").asString("").replaceFirst(".*/", "").replaceFirst("[:@].*", "");
  }

  /** The value of the first of these variables that is set and not blank. */
  Optional<String> variable(String... names) {
    return Stream.of(names)
        .map(name -> Model.plain(json.path("environment").path(name).asString("")))
        .filter(value -> !value.isBlank())
        .findFirst();
  }

  private Map<String, String> variables() {
    return json.path("environment").properties().stream()
        .collect(
            Collectors.toMap(Map.Entry::getKey, each -> Model.plain(each.getValue().asString(""))));
  }

  /** Empty if Patroni's configuration is in the image, or is generated in the container. */
  Optional<PatroniFile> patroniFile() {
    Optional<String> argument =
        arguments("patroni(\\.py)?").flatMap(all -> all.stream().findFirst());
    Optional<List<String>> files =
        argument.isPresent()
            ? argument
                .flatMap(this::mounted)
                .flatMap(path -> TextFile.read(path, new Problems()))
                .map(List::of)
            : variable(PatroniFile.VARIABLE).map(_ -> List.of());
    return files
        .map(texts -> PatroniFile.ofProcess(texts, variables()))
        .filter(file -> !file.root().entries().isEmpty());
  }

  /** The store that Patroni's variables name, which a start script may put on top of any file. */
  Optional<PatroniStore> storeOfVariables() {
    return PatroniFile.ofProcess(List.of(""), variables()).store();
  }

  /** Whether the Compose file names a program for it, rather than only options. */
  boolean startsProgram() {
    return words().findFirst().filter(first -> !first.startsWith("-")).isPresent()
        && commands().findAny().isPresent();
  }

  /** The arguments of the program that matches {@code program}; empty if it starts none. */
  Optional<List<String>> arguments(String program) {
    return commands()
        .filter(command -> command.getFirst().replaceFirst(".*/", "").matches(program))
        .findFirst()
        .map(command -> command.subList(1, command.size()));
  }

  private Stream<String> words() {
    return Stream.of("entrypoint", "command")
        .flatMap(key -> json.path(key).valueStream())
        .map(JsonNode::asString);
  }

  /** The simple commands of its command line, each from its program on. */
  private Stream<List<String>> commands() {
    return BETWEEN_COMMANDS
        .splitAsStream(words().collect(Collectors.joining(" ")))
        .map(command ->
            BETWEEN_WORDS.splitAsStream(command).dropWhile(WRAPPER.asMatchPredicate()).toList())
        .filter(command -> !command.isEmpty());
  }

  /** The file of this machine that is mounted at {@code path} in the container, if any. */
  Optional<Path> mounted(String path) {
    return json.path("volumes")
        .valueStream()
        .filter(mount -> mount.path("type").asString("").equals("bind"))
        .filter(mount -> (path + "/").startsWith(target(mount) + "/"))
        .max(Comparator.comparingInt(mount -> target(mount).length()))
        .map(mount ->
            Path.of(mount.path("source").asString(), path.substring(target(mount).length())));
  }

  private static String target(JsonNode mount) {
    return mount.path("target").asString("").replaceFirst("/+$", "");
  }

  /** The names under which other services can reach it. */
  Stream<String> hostNames() {
    return Stream.concat(
        Stream.of(name),
        Stream.of("hostname", "container_name", "aliases", "links", "extra_hosts")
            .flatMap(key -> json.findValues(key).stream())
            .flatMap(value -> value.isContainer() ? value.valueStream() : Stream.of(value))
            .flatMap(value -> Stream.of(value.asString("").split("[:=]", -1)))
            .filter(host -> !host.isEmpty()));
  }
}
