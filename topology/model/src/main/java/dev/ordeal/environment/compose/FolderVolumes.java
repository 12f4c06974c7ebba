package dev.ordeal.environment.compose;

import java.nio.file.Path;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Named volumes that the local driver binds to a folder of this machine. A service may depend on
 * the files and the owner of that folder, so a copy treats them as the mounts that they are.
 */
final class FolderVolumes {
  private FolderVolumes() {}

  /** Replaces each such volume in {@code model} by mounts of its folder. */
  static void replaceByMounts(JsonNode model) {
    if (!(model.path("volumes") instanceof ObjectNode volumes)) {
      return;
    }
    for (String name : List.copyOf(volumes.propertyNames())) {
      if (isBound(volumes.path(name))) {
        String folder = volumes.remove(name).at("/driver_opts/device").asString();
        model
            .path("services")
            .valueStream()
            .flatMap(service -> service.path("volumes").valueStream())
            .filter(mount -> mount.path("type").asString("").equals("volume"))
            .filter(mount -> mount.path("source").asString("").equals(name))
            .forEach(mount -> bind((ObjectNode) mount, folder));
      }
    }
  }

  private static boolean isBound(JsonNode volume) {
    List<String> options = List.of(volume.at("/driver_opts/o").asString("").split(",", -1));
    return volume.path("driver").asString("local").equals("local")
        && volume.at("/driver_opts/device").asString("").startsWith("/")
        && (options.contains("bind") || options.contains("rbind"));
  }

  private static void bind(ObjectNode mount, String folder) {
    Path source = Path.of(folder, mount.at("/volume/subpath").asString("")).normalize();
    mount.put("type", "bind").put("source", source.toString()).remove("volume");
  }
}
