package dev.ordeal.environment.compose;

import dev.ordeal.environment.compose.AllowRule.Place;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Omits the mounts of a service whose source a Compose copy must not get, and reports them. */
final class MountSources {
  private static final String EMPTY_FOLDER = "; the copy has an empty folder there";

  private MountSources() {}

  /**
   * Changes {@code service}. Compose mounts the files of configs and secrets too: they become
   * mounts, to which the same rules apply.
   */
  static void restrict(ObjectNode service, JsonNode model, Place place) {
    ArrayNode mounts = JsonNodeFactory.instance.arrayNode();
    AllowRule.each(MountSources::allowed)
        .apply(service.withArrayProperty("volumes"), place.below("volumes"))
        .ifPresent(kept -> kept.forEach(mounts::add));
    for (String kind : List.of("configs", "secrets")) {
      AllowRule withoutFile =
          (used, at) -> {
            String file = model.path(kind).path(text(used, "source")).path("file").asString("");
            if (file.isEmpty()) {
              return Optional.of(used);
            }
            allowed(asMount(kind, used, file), at).ifPresent(mounts::add);
            return Optional.empty();
          };
      if (service.has(kind)) {
        AllowRule.each(withoutFile)
            .apply(service.path(kind), place.below(kind))
            .ifPresent(kept -> service.set(kind, kept));
      }
    }
    service.set("volumes", mounts);
  }

  private static JsonNode asMount(String kind, JsonNode used, String file) {
    String target = used.path("target").asString(text(used, "source"));
    String folder = kind.equals("secrets") ? "/run/secrets/" : "/";
    return JsonNodeFactory.instance
        .objectNode()
        .put("type", "bind")
        .put("source", file)
        .put("target", target.startsWith("/") ? target : folder + target)
        .put("read_only", true);
  }

  private static Optional<JsonNode> allowed(JsonNode mount, Place place) {
    return switch (text(mount, "type")) {
      case "volume", "tmpfs", "image" -> Optional.of(mount);
      case "bind" -> allowedBind(mount, place);
      default -> place.omit(text(mount, "target"), "Ordeal does not support this type of mount");
    };
  }

  /** A bind mount that stays is not yet what the copy mounts: that is a snapshot. */
  private static Optional<JsonNode> allowedBind(JsonNode mount, Place place) {
    String source = text(mount, "source");
    String path = ComposeProject.Model.plain(source);
    boolean readOnly = mount.path("read_only").asBoolean(false);
    MountSource kind = MountSource.of(source);
    if (kind == MountSource.SPECIAL) {
      return place.omit(path, "it is a socket, pipe or device of this machine");
    }
    if (kind == MountSource.SYSTEM_FOLDER) {
      place.omit(path, "it is a system folder of this machine" + EMPTY_FOLDER);
    } else if (kind == MountSource.MISSING && readOnly) {
      place.omit(path, "it does not exist" + EMPTY_FOLDER);
    } else if (kind == MountSource.FOLDER && !readOnly) {
      Path folder = Path.of(path);
      reportData(folder, MountContent.withoutData(folder, MountContent.LISTED_MEGABYTES), place);
    } else if (kind == MountSource.FOLDER) {
      Path folder = Path.of(path);
      reportData(
          folder, MountContent.whole(folder, MountContent.LISTED_MEGABYTES, List.of()), place);
    }
    return Optional.of(mount);
  }

  private static void reportData(Path folder, MountContent content, Place place) {
    for (Path data : content.data()) {
      place.omit(
          folder.resolve(content.root().relativize(data)).toString(),
          (Files.isReadable(data) ? "it holds data" : "it is closed to this user, as data is")
              + EMPTY_FOLDER);
    }
  }

  private static String text(JsonNode node, String key) {
    return node.path(key).asString("");
  }
}
