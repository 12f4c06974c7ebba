package dev.ordeal.environment.configuration;

import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Translates the {@code PATRONI_*} variables into the keys of {@code patroni.yml}. */
final class PatroniVariables {
  private static final Pattern NAME = Pattern.compile("PATRONI_([A-Z0-9]+)(?:_(\\w+))?");
  private static final Position NOWHERE = new Position("", 1, 1);

  private PatroniVariables() {}

  /** One configuration for each variable that sets a key. */
  static Stream<LocatedNode.Mapping> of(Map<String, String> variables) {
    return variables.entrySet().stream()
        .filter(variable -> !variable.getValue().isEmpty())
        .flatMap(variable ->
            path(variable.getKey()).map(path -> nested(path, value(path, variable.getValue()))));
  }

  private static Stream<String> path(String name) {
    Matcher parts = NAME.matcher(name);
    if (!parts.matches()) {
      return Stream.empty();
    }
    String section = parts.group(1).toLowerCase(Locale.ROOT);
    if (parts.group(2) == null) {
      return Stream.of(section).filter(List.of("name", "namespace", "scope")::contains);
    }
    String key = parts.group(2).toLowerCase(Locale.ROOT);
    return switch (section) {
      case "superuser", "replication", "rewind" ->
          Stream.of("postgresql.authentication." + section + "." + key);
      case "restapi", "ctl" ->
          Stream.of(section + (key.matches("username|password") ? ".authentication." : ".") + key);
      case "tags", "name", "namespace", "scope" -> Stream.empty();
      default -> Stream.of(section + "." + key);
    };
  }

  /** Lists and mappings are YAML, whose outer brackets may be left out. */
  private static LocatedNode value(String path, String text) {
    String yaml;
    if (path.endsWith(".auth_data")) {
      yaml = text.strip().startsWith("{") ? text : "{" + text + "}";
    } else if (path.endsWith(".hosts") || path.endsWith(".partner_addrs")) {
      yaml = text.strip().startsWith("-") || text.contains("[") ? text : "[" + text + "]";
    } else {
      return scalar(text);
    }
    return PatroniYaml.read("", yaml, new Problems()).orElse(scalar(text));
  }

  private static LocatedNode.Mapping nested(String path, LocatedNode value) {
    String[] keys = path.split("\\.", 2);
    LocatedNode inner = keys.length == 1 ? value : nested(keys[1], value);
    return new LocatedNode.Mapping(NOWHERE, List.of(new LocatedNode.Entry(scalar(keys[0]), inner)));
  }

  private static LocatedNode.Scalar scalar(String text) {
    return new LocatedNode.Scalar(NOWHERE, text, true);
  }
}
