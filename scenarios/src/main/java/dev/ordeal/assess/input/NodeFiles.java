package dev.ordeal.assess.input;

import dev.ordeal.assess.input.UserFile.Kind;
import dev.ordeal.environment.configuration.PatroniFile;
import dev.ordeal.environment.configuration.PatroniYaml;
import dev.ordeal.yaml.JsonWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Tells which of Patroni's files stands for which node of the copy. */
public final class NodeFiles {
  private NodeFiles() {}

  /** The file whose dynamic configuration counts. */
  static Optional<UserFile> dynamicSource(List<UserFile> files) {
    List<UserFile> nodes = UserFile.ofKind(files, Kind.PATRONI);
    return Stream.of(
            UserFile.ofKind(files, Kind.DYNAMIC).stream(),
            nodes.stream().filter(file -> file.at("bootstrap.dcs").isPresent()),
            nodes.stream())
        .flatMap(each -> each)
        .findFirst();
  }

  /**
   * The value in effect on each node, in lower case, of a key of the section {@code postgresql}.
   *
   * @param usual for a node without that key
   */
  public static SequencedMap<Path, String> values(List<UserFile> files, String key, String usual) {
    SequencedMap<Path, String> values = new LinkedHashMap<>();
    for (UserFile node : UserFile.ofKind(files, Kind.PATRONI)) {
      dynamicSource(files)
          .flatMap(UserFile::patroni)
          .flatMap(dynamic -> node.patroni().map(own -> own.postgresqlWith(dynamic)))
          .map(section -> PatroniYaml.text(section, key).orElse(usual))
          .ifPresent(value -> values.put(node.path(), value.toLowerCase(Locale.ROOT)));
    }
    return values;
  }

  /** A file gets the node of its own name, or else the first that is free. */
  static Map<String, UserFile> byNode(List<UserFile> files, int nodes) {
    List<String> free =
        new ArrayList<>(IntStream.rangeClosed(1, nodes).mapToObj(i -> "node" + i).toList());
    Map<String, UserFile> assigned = new LinkedHashMap<>();
    List<UserFile> others = new ArrayList<>();
    for (UserFile file : UserFile.ofKind(files, Kind.PATRONI)) {
      if (free.remove(name(file))) {
        assigned.put(name(file), file);
      } else {
        others.add(file);
      }
    }
    others.stream().limit(free.size()).forEach(file -> assigned.put(free.removeFirst(), file));
    return assigned;
  }

  /** The tags of one node, with {@code replicatefrom} if it names the node of another file. */
  static ObjectNode tags(UserFile file, Map<String, UserFile> byNode) {
    var tags =
        (ObjectNode)
            JsonMapper.shared()
                .readTree(
                    file.patroni().map(PatroniFile::decidingTags).map(JsonWriter::of).orElse("{}"));
    byNode.forEach((node, other) -> {
      if (other.at("name").isPresent()
          && file.json("tags.replicatefrom").equals(other.json("name"))) {
        tags.put("replicatefrom", node);
      }
    });
    return tags;
  }

  private static String name(UserFile file) {
    return file.json("name").asString("");
  }
}
