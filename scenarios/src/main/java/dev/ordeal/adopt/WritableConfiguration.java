package dev.ordeal.adopt;

import dev.ordeal.environment.compose.ComposePlaces;
import dev.ordeal.yaml.Position;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * A writable mount of a folder with the configuration of Patroni or HAProxy. A copy has an empty
 * folder there.
 */
record WritableConfiguration(Position place, String service, Path folder) {
  private static final Pattern NAMED_FILE = Pattern.compile("(?i).*\\.(ya?ml|cfg)");

  /** A line for each such folder, with the first of its places. */
  static List<String> warnings(Members members, ComposePlaces places) {
    List<WritableConfiguration> all = new ArrayList<>();
    members.nodes().stream()
        .filter(node -> node.variable(PatroniSettings.CONFIGURATION).isEmpty())
        .forEach(node -> all.addAll(of(node, ServiceKind.PATRONI_FILE, places)));
    members.proxies().forEach(proxy -> all.addAll(of(proxy, ServiceKind.HAPROXY_FILE, places)));
    return all.stream()
        .sorted(Comparator.comparing(WritableConfiguration::place))
        .collect(
            Collectors.groupingBy(
                WritableConfiguration::folder, LinkedHashMap::new, Collectors.toList()))
        .values()
        .stream()
        .map(WritableConfiguration::warning)
        .toList();
  }

  private static List<WritableConfiguration> of(
      ComposeService service, Pattern name, ComposePlaces places) {
    List<WritableConfiguration> found = new ArrayList<>();
    JsonNode mounts = service.json().path("volumes");
    for (int i = 0; i < mounts.size(); i++) {
      JsonNode mount = mounts.path(i);
      Path source = Path.of(mount.path("source").asString(""));
      if (mount.path("type").asString("").equals("bind")
          && !mount.path("read_only").asBoolean(false)
          && Files.isDirectory(source)
          && hasConfiguration(service, name, source, mount.path("target").asString(""))) {
        Position place = places.of("services", service.name(), "volumes", Integer.toString(i));
        found.add(new WritableConfiguration(place, service.name(), source));
      }
    }
    return found;
  }

  /** Whether the command names a file in the folder, or the service has its files only there. */
  private static boolean hasConfiguration(
      ComposeService service, Pattern name, Path folder, String target) {
    List<Path> files = service.configuration(name);
    return service.namedBelow(target).stream()
            .anyMatch(file ->
                NAMED_FILE.matcher(file).matches() && Files.isRegularFile(folder.resolve(file)))
        || (!files.isEmpty()
            && files.stream().allMatch(file -> file.startsWith(folder))
            && service.files().stream().noneMatch(mounted -> files.contains(mounted.source())));
  }

  private static String warning(List<WritableConfiguration> mounts) {
    return "%s: %s would have no configuration: the folder %s is mounted writable, so it is empty in Ordeal's copy of the project; add `:ro` to the mount"
        .formatted(
            mounts.getFirst().place(),
            mounts.stream()
                .map(WritableConfiguration::service)
                .distinct()
                .collect(Collectors.joining(", ")),
            mounts.getFirst().folder());
  }
}
