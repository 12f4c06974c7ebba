package dev.ordeal.adopt;

import dev.ordeal.environment.compose.ComposeProject;
import dev.ordeal.environment.plan.MemberNames;
import dev.ordeal.names.NodeName;
import dev.ordeal.yaml.LocatedNode;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.json.JsonMapper;

/** Builds the text of an environment file from maps, lists, scalars and nodes of another file. */
final class EnvironmentText {
  private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9/_.][A-Za-z0-9/_.-]*");
  private static final Pattern NO_STRING =
      Pattern.compile("(?i)true|false|null|yes|no|on|off|\\.(inf|nan)|[0-9._]+");

  private final SequencedMap<String, Object> compose = new LinkedHashMap<>();
  private final SequencedMap<String, Object> top = new LinkedHashMap<>();
  private final SequencedMap<String, NodeName> names;

  /**
   * @param folder that of the environment file, where its paths start
   * @param services those that are members
   */
  EnvironmentText(ComposeProject project, Path folder, List<String> services) {
    names = MemberNames.ofServices(services);
    compose("file", paths(folder, project.files()));
    compose("profiles", project.profiles());
    compose("variables", paths(folder, project.variables()));
    SequencedMap<String, String> renamed = new LinkedHashMap<>();
    services.stream()
        .filter(service -> !name(service).equals(service))
        .forEach(service -> renamed.put(name(service), service));
    compose("services", renamed);
  }

  private static Object paths(Path folder, List<Path> files) {
    Path from = folder.toAbsolutePath().normalize();
    List<String> paths =
        files.stream()
            .map(file -> from.relativize(file.toAbsolutePath().normalize()).toString())
            .map(path -> path.replace('\\', '/'))
            .toList();
    return paths.size() == 1 ? paths.getFirst() : paths;
  }

  /** The name of the member that {@code service} is. */
  String name(String service) {
    NodeName name = names.get(service);
    return name == null ? service : name.value();
  }

  List<String> names(List<String> services) {
    return services.stream().map(this::name).toList();
  }

  /** Adds a key below {@code compose}, unless its value is an empty list or map. */
  void compose(String key, Object value) {
    put(compose, key, value);
  }

  /** Likewise at the top level. */
  void put(String key, Object value) {
    put(top, key, value);
  }

  static void put(Map<String, Object> map, String key, Object value) {
    if (!value.equals(List.of()) && !value.equals(Map.of())) {
      map.put(key, value);
    }
  }

  /** Adds the keys of an earlier file that only the user can know. */
  void keepSettingsOf(LocatedNode earlier) {
    earlier.at("compose.logins").ifPresent(logins -> compose("logins", logins));
    earlier.at("disk").ifPresent(disk -> put("disk", disk));
  }

  /** The file, below {@code comment}. */
  String text(String comment) {
    var text = new StringBuilder();
    comment.lines().forEach(line -> text.append("# ").append(line).append('\n'));
    text.append("compose:\n");
    block(text, "  ", compose);
    block(text, "", top);
    return text.toString();
  }

  private static void block(StringBuilder text, String indent, Map<?, ?> entries) {
    entries.forEach((key, value) -> {
      text.append(indent).append(flow(key)).append(':');
      if (value instanceof Map<?, ?> map && map.values().stream().allMatch(Map.class::isInstance)) {
        block(text.append('\n'), indent + "  ", map);
      } else {
        text.append(' ').append(flow(value)).append('\n');
      }
    });
  }

  private static String flow(Object value) {
    return switch (value) {
      case String text -> NO_STRING.matcher(text).matches() ? quoted(text) : plainIfSafe(text);
      case Collection<?> items ->
          items.stream().map(EnvironmentText::flow).collect(Collectors.joining(", ", "[", "]"));
      case Map<?, ?> map ->
          map.entrySet().stream()
              .map(entry -> flow(entry.getKey()) + ": " + flow(entry.getValue()))
              .collect(Collectors.joining(", ", "{ ", " }"));
      case LocatedNode.Scalar scalar ->
          scalar.quoted() ? quoted(scalar.text()) : plainIfSafe(scalar.text());
      case LocatedNode.Sequence list -> flow(list.items());
      case LocatedNode.Mapping mapping -> {
        Map<Object, Object> map = new LinkedHashMap<>();
        mapping.entries().forEach(entry -> map.put(entry.key(), entry.value()));
        yield flow(map);
      }
      default -> value.toString();
    };
  }

  private static String plainIfSafe(String text) {
    return PLAIN.matcher(text).matches() ? text : quoted(text);
  }

  private static String quoted(String text) {
    return JsonMapper.shared().writeValueAsString(text);
  }
}
