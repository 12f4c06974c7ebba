package dev.ordeal.containers.compose;

import dev.ordeal.containers.engine.ExecAnswer;
import dev.ordeal.containers.engine.MemberContainer;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.compose.ComposeProject;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.logging.Logger;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The folders and volumes that a project only reads. A socket in them could be written through a
 * read-only mount, and one may appear at any time. So only a helper mounts them, and the services
 * get a snapshot without sockets.
 */
final class CopyInputs {
  private static final Logger LOG = Logger.getLogger(CopyInputs.class.getName());
  private static final Duration LIMIT = Duration.ofMinutes(5);
  private static final int TOO_LARGE = 3;

  /** Takes the source, the target and a size in MB. tar ends with 1 if a file changed meanwhile. */
  private static final String SNAPSHOT =
      """
      size=$(du --summarize --block-size=1M --apparent-size "$1" 2>/dev/null | cut -f1)
      (( size <= $3 )) || exit 3
      tar --create --numeric-owner --warning=none --directory "$1" . |
        tar --extract --numeric-owner --preserve-permissions --directory "$2"
      (( PIPESTATUS[0] <= 1 && PIPESTATUS[1] == 0 ))
      """;

  private final Map<Source, Input> inputs = new LinkedHashMap<>();

  private enum Kind {
    FOLDER,
    VOLUME,
    /** Mounted as it is, once the helper has seen that it is a regular file. */
    SUPPOSED_FILE
  }

  /**
   * @param name a path as Compose's model has it, or the name of a volume in the file
   */
  private record Source(Kind kind, String name) {}

  /**
   * @param name of its volume in the copy
   * @param services those that mount it
   */
  private record Input(String name, Set<String> services) {}

  /** The name of the volume with the snapshot of a folder of this machine. */
  String folder(String service, String path) {
    return add(service, new Source(Kind.FOLDER, path));
  }

  /** The name of the volume with the snapshot of one of the user's. */
  String volume(String service, String volume) {
    return add(service, new Source(Kind.VOLUME, volume));
  }

  /** Requires that {@code path}, which this user cannot access, is a regular file. */
  void requireFile(String service, String path) {
    add(service, new Source(Kind.SUPPOSED_FILE, path));
  }

  private String add(String service, Source source) {
    Input input =
        inputs.computeIfAbsent(
            source, _ -> new Input("input" + (inputs.size() + 1), new HashSet<>()));
    input.services().add(service);
    return input.name();
  }

  boolean isEmpty() {
    return inputs.isEmpty();
  }

  /** The names of the volumes for snapshots, without the prefix of the copy. */
  List<String> names() {
    return inputs.entrySet().stream()
        .filter(entry -> entry.getKey().kind() != Kind.SUPPOSED_FILE)
        .map(entry -> entry.getValue().name())
        .toList();
  }

  /** The names in the file of the user's volumes, by their names in the copy's project. */
  Map<String, String> usersVolumes() {
    Map<String, String> volumes = new LinkedHashMap<>();
    inputs.forEach((source, input) -> {
      if (source.kind() == Kind.VOLUME) {
        volumes.put(original(input), source.name());
      }
    });
    return volumes;
  }

  private static String original(Input input) {
    return input.name() + "-original";
  }

  /** The mounts of the helper. */
  ArrayNode mounts() {
    ArrayNode mounts = JsonNodeFactory.instance.arrayNode();
    inputs.forEach((source, input) -> {
      String from = "/from/" + input.name();
      mounts.add(
          source.kind() == Kind.VOLUME
              ? unfilled(original(input), from).put("read_only", true)
              : CopyVolumes.readOnlyBind(source.name(), from));
      if (source.kind() != Kind.SUPPOSED_FILE) {
        mounts.add(unfilled(input.name(), "/to/" + input.name()));
      }
    });
    return mounts;
  }

  /** The mount of a volume that the engine does not fill from the image. */
  static ObjectNode unfilled(String volume, String target) {
    ObjectNode mount = CopyVolumes.volume(volume, target);
    mount.putObject("volume").put("nocopy", true);
    return mount;
  }

  /**
   * Takes the snapshots. One that is too large stays empty, with a warning, unless a member needs
   * it: a service for monitoring may mount all logs of the machine.
   *
   * @param megabytes the size of each volume
   * @param members the services of the members
   * @throws EnvironmentFailed when a source cannot be copied
   */
  void fill(MemberContainer helper, int megabytes, List<String> members) {
    inputs.forEach((source, input) -> {
      String path = ComposeProject.Model.plain(source.name());
      String from = "/from/" + input.name();
      if (source.kind() == Kind.SUPPOSED_FILE) {
        if (!helper.exec("root", LIMIT, "test", "-f", from).ok()) {
          throw new EnvironmentFailed(
              "could not access the mount source `%s`, and it is not a regular file; give this user access to its parent folders"
                  .formatted(path));
        }
        return;
      }
      String to = "/to/" + input.name();
      ExecAnswer answer =
          helper.exec("root", LIMIT, "bash", "-c", SNAPSHOT, "snapshot", from, to, "" + megabytes);
      if (answer.exitCode() == TOO_LARGE) {
        String problem =
            "the mount source `%s` is larger than %d MB; increase `disk` in the environment file"
                .formatted(path, megabytes);
        if (input.services().stream().anyMatch(members::contains)) {
          throw new EnvironmentFailed(problem);
        }
        LOG.warning("mounted an empty folder in the copy, because " + problem);
      } else if (!answer.ok()) {
        throw new EnvironmentFailed(
            "could not copy the mount source `%s`: %s"
                .formatted(path, answer.describe().lines().findFirst().orElse("")));
      }
    });
  }
}
