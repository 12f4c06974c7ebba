package dev.ordeal.containers.compose;

import dev.ordeal.environment.compose.MountSource;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * What the mounts of a user's project become in its copy. A single file stays, but read-only. A
 * folder or volume that is only read becomes a snapshot ({@link CopyInputs}). Everything else is an
 * empty volume of the copy's own, shared where the original was.
 */
final class CopyVolumes {
  private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

  private final JsonNode model;

  private final CopyInputs inputs = new CopyInputs();

  /** The name of the copy's volume by what the user's project mounts. */
  private final Map<String, String> volumes = new LinkedHashMap<>();

  /** Targets and volumes by service. */
  private final Map<String, Map<String, String>> mounted = new TreeMap<>();

  /**
   * @param model what the allow-list leaves of the project
   */
  CopyVolumes(JsonNode model) {
    this.model = model;
  }

  /**
   * The mounts of a service in the copy.
   *
   * @param mounts {@code volumes} of the service in Compose's normalised form
   * @param declared the targets for which the image declares a volume
   */
  ArrayNode of(String service, JsonNode mounts, List<String> declared) {
    ArrayNode copied = JSON.arrayNode();
    for (JsonNode mount : mounts) {
      copied.add(copy(service, mount));
    }
    for (String target : declared) {
      if (mounts.valueStream().noneMatch(mount -> target.equals(mount.path("target").asString()))) {
        copied.add(own(service, service + ":" + target, target));
      }
    }
    return copied;
  }

  private ObjectNode copy(String service, JsonNode mount) {
    String source = mount.path("source").asString("");
    String target = mount.path("target").asString("");
    boolean readOnly = mount.path("read_only").asBoolean(false);
    String type = mount.path("type").asString("");
    if (type.equals("bind")) {
      return copyBind(service, source, target, readOnly);
    }
    if (!type.equals("volume")) {
      return (ObjectNode) mount.deepCopy();
    }
    if (readOnly && !source.isEmpty() && !isWritten(source)) {
      return ((ObjectNode) mount.deepCopy()).put("source", inputs.volume(service, source));
    }
    String key = source.isEmpty() ? service + ":" + target : "volume:" + source;
    ObjectNode volume = own(service, key, target);
    return readOnly ? volume.put("read_only", true) : volume;
  }

  private ObjectNode copyBind(String service, String source, String target, boolean readOnly) {
    MountSource kind = MountSource.of(source);
    if (kind == MountSource.FILE) {
      return readOnlyBind(source, target);
    }
    if (!readOnly) {
      return own(service, "bind:" + source, target);
    }
    if (kind == MountSource.UNKNOWN) {
      inputs.requireFile(service, source);
      return readOnlyBind(source, target);
    }
    String volume =
        kind == MountSource.FOLDER ? inputs.folder(service, source) : named("bind:" + source);
    return CopyInputs.unfilled(volume, target).put("read_only", true);
  }

  /** The engine refuses it if the source is missing, instead of creating that. */
  static ObjectNode readOnlyBind(String source, String target) {
    ObjectNode mount = JSON.objectNode().put("type", "bind").put("source", source);
    mount.put("target", target).put("read_only", true);
    mount.putObject("bind").put("create_host_path", false);
    return mount;
  }

  static ObjectNode volume(String volume, String target) {
    return JSON.objectNode().put("type", "volume").put("source", volume).put("target", target);
  }

  /** Whether any service may write into a volume of the file. */
  private boolean isWritten(String volume) {
    return model
        .path("services")
        .valueStream()
        .flatMap(service -> service.path("volumes").valueStream())
        .anyMatch(mount ->
            volume.equals(mount.path("source").asString(""))
                && !mount.path("read_only").asBoolean(false));
  }

  private ObjectNode own(String service, String key, String target) {
    String volume = named(key);
    mounted.computeIfAbsent(service, _ -> new TreeMap<>()).put(target, volume);
    return volume(volume, target);
  }

  private String named(String key) {
    return volumes.computeIfAbsent(key, _ -> "volume" + (volumes.size() + 1));
  }

  CopyInputs inputs() {
    return inputs;
  }

  /** Whether {@code service} has a volume that it could write its data into. */
  boolean hasVolume(String service) {
    return mounted.containsKey(service);
  }

  /** The names of the volumes that begin empty, without the prefix of the copy. */
  List<String> names() {
    return List.copyOf(volumes.values());
  }

  /** The volume of {@code service} that holds {@code path}, with the path within it. */
  Optional<Path> holding(String service, Path path) {
    Path best = Path.of("/");
    Optional<Path> found = Optional.empty();
    for (var mount : mounted.getOrDefault(service, Map.of()).entrySet()) {
      Path target = Path.of(mount.getKey());
      if (path.startsWith(target) && target.getNameCount() > best.getNameCount()) {
        best = target;
        found = Optional.of(Path.of(mount.getValue()).resolve(target.relativize(path)));
      }
    }
    return found;
  }
}
