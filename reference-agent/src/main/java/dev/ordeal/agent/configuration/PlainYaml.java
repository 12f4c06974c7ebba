package dev.ordeal.agent.configuration;

import dev.ordeal.agent.configuration.values.ConfigurationLayer;
import dev.ordeal.agent.configuration.values.LenientValues;
import dev.ordeal.yaml.BoundedParser;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.composer.Composer;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;

/**
 * Reads YAML as Patroni's parser does, by the rules of YAML 1.1: {@code on} and {@code yes} are
 * booleans, {@code 0644} is octal, {@code 10:00} is 600, anchors and {@code <<} work, and the last
 * of duplicate keys counts. Null counts as absent.
 */
final class PlainYaml {
  private static final Pattern TRUE = Pattern.compile("yes|Yes|YES|true|True|TRUE|on|On|ON");
  private static final Pattern FALSE = Pattern.compile("no|No|NO|false|False|FALSE|off|Off|OFF");
  private static final Pattern NULL = Pattern.compile("~|null|Null|NULL|");
  private static final Pattern WHOLE = Pattern.compile("[-+]?(0|[1-9][0-9_]{0,17})");
  private static final Pattern OCTAL = Pattern.compile("[-+]?0[0-7_]{1,20}");
  private static final Pattern HEXADECIMAL = Pattern.compile("[-+]?0x[0-9a-fA-F_]{1,15}");
  private static final Pattern SIXTIES = Pattern.compile("[1-9][0-9]{0,5}(:[0-5]?[0-9]){1,4}");
  private static final Pattern REAL =
      Pattern.compile("([-+]?[0-9][0-9_]*\\.[0-9_]*|\\.[0-9][0-9_]*)([eE][-+][0-9]{1,3})?");
  private static final int MOST_NODES = 100_000;
  private static final int DEEPEST = 50;

  private final String file;
  private final Problems problems;
  private final Map<String, ConfigurationLayer.Place> places = new LinkedHashMap<>();
  private int nodes;

  private PlainYaml(String file, Problems problems) {
    this.file = file;
    this.problems = problems;
  }

  /**
   * The document in {@code text}; an empty text is an empty document.
   *
   * @param file the name of the file in problems
   */
  static ConfigurationLayer read(String file, String text, Problems problems) {
    var reader = new PlainYaml(file, problems);
    Position start = new Position(file, 1, 1);
    Object value = reader.compose(text);
    reader.places.put("", new ConfigurationLayer.Place(start, start));
    if (value == null) {
      return new ConfigurationLayer(Map.of(), reader.places);
    }
    if (!(value instanceof Map<?, ?> map)) {
      problems.add(
          start, "expected a YAML mapping", "use keys such as scope, name, restapi and postgresql");
      return new ConfigurationLayer(Map.of(), reader.places);
    }
    return new ConfigurationLayer(LenientValues.mapOf(map), reader.places);
  }

  /** A single value, as in an environment variable; empty where it is null or not YAML. */
  static Optional<Object> value(String text) {
    var notes = new Problems();
    Object value = new PlainYaml("value", notes).compose(text);
    return notes.isEmpty() ? Optional.ofNullable(value) : Optional.empty();
  }

  private @Nullable Object compose(String text) {
    var settings = LoadSettings.builder().setLabel(file).setMaxAliasesForCollections(50).build();
    try {
      Optional<Node> root =
          new Composer(settings, new BoundedParser(settings, text)).getSingleNode();
      return root.isEmpty() ? null : plain(root.get(), "", 0);
    } catch (MarkedYamlEngineException broken) {
      problems.add(
          broken.getProblemMark().map(this::position).orElse(new Position(file, 1, 1)),
          "invalid YAML: " + oneLine(String.valueOf(broken.getProblem())),
          broken.getContext() == null ? "" : oneLine(broken.getContext()));
    } catch (YamlEngineException broken) {
      problems.add(
          new Position(file, 1, 1),
          "invalid YAML: " + oneLine(String.valueOf(broken.getMessage())),
          "");
    }
    return null;
  }

  private @Nullable Object plain(Node node, String path, int depth) {
    if (++nodes > MOST_NODES || depth > DEEPEST || node.isRecursive()) {
      if (nodes <= MOST_NODES + 1) {
        problems.add(
            position(node),
            "the document is too deeply nested or too large",
            "the limits are 50 levels and 100000 values");
      }
      return null;
    }
    if (!node.isResolved() && !node.getTag().getValue().startsWith(Tag.PREFIX)) {
      // Do not repeat the tag: it may be part of a password.
      problems.add(position(node), "unknown YAML tag", "quote a value that begins with `!`");
      return null;
    }
    return switch (node) {
      case ScalarNode scalar ->
          scalar.getScalarStyle() == ScalarStyle.PLAIN && !isCalledText(scalar)
              ? resolved(scalar.getValue())
              : scalar.getValue();
      case SequenceNode sequence -> {
        List<Object> items = new ArrayList<>();
        for (Node item : sequence.getValue()) {
          String itemPath = path + "[" + items.size() + "]";
          places.put(itemPath, new ConfigurationLayer.Place(position(item), position(item)));
          Object value = plain(item, itemPath, depth + 1);
          if (value != null) {
            items.add(value);
          }
        }
        yield items;
      }
      case MappingNode mapping -> {
        Map<String, Object> map = new LinkedHashMap<>();
        mapping(mapping, path, depth, map);
        yield map;
      }
      default -> null;
    };
  }

  private void mapping(MappingNode mapping, String path, int depth, Map<String, Object> map) {
    // The mapping's own keys override those merged by `<<`, whatever its position.
    for (NodeTuple tuple : mapping.getValue()) {
      if (isMerge(tuple)) {
        merge(tuple.getValueNode(), path, depth, map);
      }
    }
    for (NodeTuple tuple : mapping.getValue()) {
      if (isMerge(tuple)) {
        continue;
      }
      if (!(tuple.getKeyNode() instanceof ScalarNode key)) {
        problems.add(
            position(tuple.getKeyNode()), "a key must be a string, not a list or mapping", "");
        continue;
      }
      String inner = ConfigurationLayer.join(path, key.getValue());
      if (map.get(key.getValue()) instanceof Map) {
        // The keys of a replaced mapping would look like nulls.
        places.keySet().removeIf(place -> place.startsWith(inner + "."));
      }
      places.put(
          inner, new ConfigurationLayer.Place(position(key), position(tuple.getValueNode())));
      Object value = plain(tuple.getValueNode(), inner, depth + 1);
      if (value == null) {
        map.remove(key.getValue());
      } else {
        map.put(key.getValue(), value);
      }
    }
  }

  private void merge(Node node, String path, int depth, Map<String, Object> map) {
    if (++nodes > MOST_NODES || depth > DEEPEST) {
      return;
    }
    if (node instanceof MappingNode other) {
      mapping(other, path, depth + 1, map);
    } else if (node instanceof SequenceNode several) {
      // The first of several takes precedence.
      several.getValue().reversed().forEach(item -> merge(item, path, depth + 1, map));
    }
  }

  private static boolean isCalledText(ScalarNode scalar) {
    return !scalar.isResolved() && scalar.getTag().equals(Tag.STR);
  }

  private static boolean isMerge(NodeTuple tuple) {
    return tuple.getKeyNode() instanceof ScalarNode key
        && key.getScalarStyle() == ScalarStyle.PLAIN
        && key.getValue().equals("<<");
  }

  private static @Nullable Object resolved(String text) {
    if (NULL.matcher(text).matches()) {
      return null;
    }
    if (TRUE.matcher(text).matches()) {
      return true;
    }
    if (FALSE.matcher(text).matches()) {
      return false;
    }
    String digits = text.replace("_", "");
    if (WHOLE.matcher(text).matches()) {
      return Long.valueOf(digits);
    }
    if (OCTAL.matcher(text).matches()) {
      return Long.valueOf(digits, 8);
    }
    if (HEXADECIMAL.matcher(text).matches()) {
      return Long.valueOf(digits.replaceFirst("0x", ""), 16);
    }
    if (SIXTIES.matcher(text).matches()) {
      return Arrays.stream(text.split(":"))
          .mapToLong(Long::parseLong)
          .reduce(0, (a, b) -> a * 60 + b);
    }
    return REAL.matcher(text).matches() ? new BigDecimal(digits) : text;
  }

  private Position position(Node node) {
    return node.getStartMark().map(this::position).orElse(new Position(file, 1, 1));
  }

  private Position position(Mark mark) {
    return new Position(file, mark.getLine() + 1, mark.getColumn() + 1);
  }

  private static String oneLine(String text) {
    return text.strip().replaceAll("\\s+", " ");
  }
}
