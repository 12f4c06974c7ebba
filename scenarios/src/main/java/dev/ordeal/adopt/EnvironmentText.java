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
import java.util.stream.Collectors;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Present;
import org.snakeyaml.engine.v2.api.lowlevel.Serialize;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.representer.StandardRepresenter;

/** Builds the text of an environment file from maps, lists, scalars and nodes of another file. */
final class EnvironmentText {
  private static final DumpSettings SETTINGS =
      DumpSettings.builder().setDefaultFlowStyle(FlowStyle.FLOW).setSplitLines(false).build();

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
    Map<String, Object> all = new LinkedHashMap<>(Map.of("compose", compose));
    all.putAll(top);
    var root = (MappingNode) new StandardRepresenter(SETTINGS).represent(plain(all));
    oneKeyPerLine(root);
    oneKeyPerLine((MappingNode) root.getValue().getFirst().getValueNode());
    return comment.lines().map(line -> "# " + line + "\n").collect(Collectors.joining())
        + new Present(SETTINGS).emitToString(new Serialize(SETTINGS).serializeOne(root).iterator());
  }

  /** So are the mappings within it that have only mappings. */
  private static void oneKeyPerLine(MappingNode mapping) {
    mapping.setFlowStyle(FlowStyle.BLOCK);
    for (NodeTuple entry : mapping.getValue()) {
      if (entry.getValueNode() instanceof MappingNode inner
          && inner.getValue().stream()
              .allMatch(each -> each.getValueNode() instanceof MappingNode)) {
        oneKeyPerLine(inner);
      }
    }
  }

  /**
   * A copy of only maps, lists and scalars. Nothing in it is shared, which would give an anchor.
   */
  private static Object plain(Object value) {
    return switch (value) {
      case LocatedNode.Scalar scalar -> scalar.text();
      case LocatedNode.Sequence list -> plain(list.items());
      case LocatedNode.Mapping mapping -> {
        Map<Object, Object> copy = new LinkedHashMap<>();
        mapping.entries().forEach(entry -> copy.put(entry.key().text(), plain(entry.value())));
        yield copy;
      }
      case Collection<?> items -> items.stream().map(EnvironmentText::plain).toList();
      case Map<?, ?> map -> {
        Map<Object, Object> copy = new LinkedHashMap<>();
        map.forEach((key, each) -> copy.put(key, plain(each)));
        yield copy;
      }
      case Number _, Boolean _ -> value;
      default -> value.toString();
    };
  }
}
