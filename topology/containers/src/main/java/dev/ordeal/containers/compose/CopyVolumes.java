package dev.ordeal.containers.compose;

import dev.ordeal.containers.compose.CopyInputs.Input;
import dev.ordeal.environment.compose.ComposeProject;
import dev.ordeal.environment.compose.MountContent;
import dev.ordeal.environment.compose.MountSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Maps the mounts of a user's Compose project to the volumes of its copy. What is only read is a
 * snapshot ({@link CopyInputs}). What may be written is a file or a volume of the copy's own,
 * shared where the original was, and restored for each trial.
 */
final class CopyVolumes {
  private static final String WRITABLE = "-writable";

  /**
   * Takes a method, a volume and an input for each folder. The input is empty if the source is
   * missing.
   *
   * <p>A folder has the owner and mode of its source. For an empty one these may not be what the
   * service needs: Docker Desktop ignores them, and instructions often say to create the folder and
   * change its owner. So an empty folder of root, or of the user who owns the project, takes the
   * owner of the image's folder if that is not root, and is otherwise writable by all.
   */
  private static final String FILL =
      """
      set -e
      while (( $# )); do
        volume=/volumes/$2 input=/inputs/$3
        find "$volume" -mindepth 1 -delete
        if [[ $1 == exact ]]; then
          cp --archive "$input/." "$volume"
        elif [[ $3 && $(stat --format=%u "$volume") == 0 ]]; then
          chown --reference="$input" "$volume"
          if [[ $(stat --format=%a "$input") == *0 ]]; then chmod --reference="$input" "$volume"; else chmod 777 "$volume"; fi
        elif [[ $(stat --format=%u "$volume") == 0 ]]; then
          chmod 777 "$volume"
        fi
        shift 3
      done
      """;

  /** Takes the writable files. The volumes become what they were when they were created. */
  private static final String RESET =
      """
      set -e
      shopt -s nullglob
      for volume in /volumes/*; do
        find "$volume" -mindepth 1 -delete
        chown 0:0 "$volume"
        chmod 01777 "$volume"
      done
      for file; do cp --archive --remove-destination "/inputs/$file" "/inputs/$file-writable"; done
      """;

  private final JsonNode model;
  private final Settings settings;
  private final CopyInputs inputs;

  /** The name of the copy's volume by what the user's project mounts. */
  private final Map<String, String> volumes = new LinkedHashMap<>();

  /** The arguments of {@link #FILL} for each volume that stands for a folder. */
  private final Map<String, List<String>> folders = new LinkedHashMap<>();

  private final Set<String> writableFiles = new TreeSet<>();
  private final Map<String, List<ObjectNode>> mounts = new HashMap<>();

  /**
   * @param inputsFolder the path of the volume of {@link CopyInputs} on the engine's machine
   * @param declared the targets for which the image of a service declares a volume
   * @param hasVolume whether the engine has a volume
   * @param project the folder of the project
   */
  record Settings(
      String inputsFolder,
      int megabytes,
      Function<String, List<String>> declared,
      Predicate<String> hasVolume,
      Path project) {}

  /**
   * @param model what the allow-list leaves of the project
   */
  CopyVolumes(JsonNode model, Settings settings) {
    this.model = model;
    this.settings = settings;
    this.inputs =
        new CopyInputs(
            settings.megabytes(),
            model
                .path("services")
                .valueStream()
                .flatMap(service -> service.path("volumes").valueStream())
                .filter(
                    mount -> mount.path("type").asString("").equals("bind") && !isReadOnly(mount))
                .map(mount -> Path.of(ComposeProject.Model.plain(source(mount))))
                .toList());
    model.path("services").propertyNames().forEach(this::of);
  }

  /** The mounts of a service in the copy, with those of {@code volumes_from} and of its image. */
  List<ObjectNode> of(String service) {
    List<ObjectNode> known = mounts.get(service);
    if (known != null) {
      return known;
    }
    JsonNode definition = model.path("services").path(service);
    Map<String, ObjectNode> byTarget = new LinkedHashMap<>();
    for (JsonNode source : definition.path("volumes_from")) {
      for (ObjectNode mount : of(source.asString().split(":", -1)[0])) {
        ObjectNode shared = mount.deepCopy();
        byTarget.put(
            target(mount),
            source.asString().endsWith(":ro") ? shared.put("read_only", true) : shared);
      }
    }
    for (JsonNode mount : definition.path("volumes")) {
      ObjectNode copied = copy(service, mount);
      byTarget.put(target(mount), isReadOnly(mount) ? copied.put("read_only", true) : copied);
    }
    for (String declared : settings.declared().apply(service)) {
      byTarget.computeIfAbsent(
          Path.of(declared).toString(),
          target -> Mounts.volume(named(service + ":" + target), target));
    }
    List<ObjectNode> all = List.copyOf(byTarget.values());
    mounts.put(service, all);
    return all;
  }

  private ObjectNode copy(String service, JsonNode mount) {
    return switch (mount.path("type").asString("")) {
      case "bind" -> copyBind(service, source(mount), target(mount));
      case "volume" -> copyVolume(service, mount);
      default -> (ObjectNode) mount.deepCopy();
    };
  }

  private ObjectNode copyVolume(String service, JsonNode mount) {
    String source = source(mount);
    String target = target(mount);
    String subpath = mount.at("/volume/subpath").asString("");
    String inEngine = model.path("volumes").path(source).path("name").asString(source);
    if (!source.isEmpty() && !isWritten(source) && settings.hasVolume().test(inEngine)) {
      return snapshot(inputs.volume(service, source, subpath).name(), target);
    }
    String volume = named(source.isEmpty() ? service + ":" + target : source + "/" + subpath);
    return mount.at("/volume/nocopy").asBoolean(false)
        ? Mounts.unfilled(volume, target)
        : Mounts.volume(volume, target);
  }

  private ObjectNode copyBind(String service, String source, String target) {
    MountSource kind = MountSource.of(source);
    boolean written = isWritten(source);
    if (kind == MountSource.FILE && written) {
      String file = inputs.whole(service, source).name();
      writableFiles.add(file);
      return snapshot(file + WRITABLE, target);
    }
    if (kind == MountSource.FILE || (kind == MountSource.FOLDER && !written)) {
      return snapshot(inputs.whole(service, source).name(), target);
    }
    if (kind == MountSource.UNKNOWN && !written) {
      return snapshot(inputs.inaccessible(service, source).name(), target);
    }
    String volume = named("bind:" + source);
    if (!written) {
      return Mounts.unfilled(volume, target);
    }
    Optional<Input> input =
        kind == MountSource.FOLDER
            ? Optional.of(inputs.withoutData(service, source))
            : Optional.empty();
    boolean exact =
        input.flatMap(Input::content).filter(each -> isExact(service, each)).isPresent();
    folders.putIfAbsent(
        volume, List.of(exact ? "exact" : "usable", volume, input.map(Input::name).orElse("")));
    return exact ? Mounts.unfilled(volume, target) : Mounts.volume(volume, target);
  }

  /** Whether a folder has files, or an owner that was chosen for the service. */
  private boolean isExact(String service, MountContent content) {
    String owner = owner(content.root());
    String user = model.path("services").path(service).path("user").asString("");
    return !content.isEmpty()
        || (!Set.of("0", "").contains(owner)
            && (!owner.equals(owner(settings.project())) || user.split(":", -1)[0].equals(owner)));
  }

  /** The numeric owner; empty if it is unknown. */
  private static String owner(Path path) {
    try {
      return String.valueOf(Files.getAttribute(path, "unix:uid"));
    } catch (IOException | UnsupportedOperationException e) {
      return "";
    }
  }

  private ObjectNode snapshot(String name, String target) {
    return Mounts.bind(settings.inputsFolder() + "/" + name, target);
  }

  /** Whether any service may write into a path or a volume of the file. */
  private boolean isWritten(String source) {
    return model
        .path("services")
        .valueStream()
        .flatMap(service -> service.path("volumes").valueStream())
        .anyMatch(mount -> source.equals(source(mount)) && !isReadOnly(mount));
  }

  private static String source(JsonNode mount) {
    return mount.path("source").asString("");
  }

  private static String target(JsonNode mount) {
    return Path.of(mount.path("target").asString("")).toString();
  }

  private static boolean isReadOnly(JsonNode mount) {
    return mount.path("read_only").asBoolean(false);
  }

  private String named(String key) {
    return volumes.computeIfAbsent(key, _ -> "volume" + (volumes.size() + 1));
  }

  CopyInputs inputs() {
    return inputs;
  }

  /** The names of the volumes that trials write, without the prefix of the copy. */
  List<String> names() {
    return List.copyOf(volumes.values());
  }

  /** The command that undoes what a trial wrote. It runs before the containers are created. */
  List<String> reset() {
    List<String> command = new ArrayList<>(List.of("bash", "-c", RESET, "reset"));
    command.addAll(writableFiles);
    return command;
  }

  /**
   * The command that fills the writable folders, once the engine has created the containers; empty
   * if there are none.
   */
  List<String> fill() {
    List<String> command = new ArrayList<>(List.of("bash", "-c", FILL, "fill"));
    folders.values().forEach(command::addAll);
    return folders.isEmpty() ? List.of() : command;
  }

  /** Whether {@code service} has a volume that it could write its data into. */
  boolean hasVolume(String service) {
    return of(service).stream().anyMatch(CopyVolumes::isWritableVolume);
  }

  private static boolean isWritableVolume(JsonNode mount) {
    return mount.path("type").asString("").equals("volume") && !isReadOnly(mount);
  }

  /** The volume of {@code service} that holds {@code path}, with the path within it. */
  Optional<Path> holding(String service, Path path) {
    return of(service).stream()
        .filter(mount -> isWritableVolume(mount) && path.startsWith(target(mount)))
        .max(Comparator.comparingInt(mount -> target(mount).length()))
        .map(mount -> Path.of(source(mount)).resolve(Path.of(target(mount)).relativize(path)));
  }
}
