package dev.ordeal.containers.compose;

import dev.ordeal.containers.engine.ContainerEngine;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.compose.ComposeProject;
import dev.ordeal.environment.compose.MountContent;
import dev.ordeal.live.machine.ExecAnswer;
import dev.ordeal.world.DurationText;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.logging.Logger;
import java.util.stream.Stream;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Snapshots of the files, folders and volumes that a project mounts, in one volume of the copy. No
 * service mounts anything of the user's: the engine may be on another machine, and a socket could
 * be written even through a read-only mount.
 *
 * <p>Files are sent through the engine's API. Only what this user cannot read, and volumes, are
 * mounted by a helper that copies them.
 */
final class CopyInputs {
  /** The name of the volume without the prefix of the copy, and of its mount point in helpers. */
  static final String VOLUME = "inputs";

  private static final Logger LOG = Logger.getLogger(CopyInputs.class.getName());
  private static final Duration LIMIT = Duration.ofMinutes(5);
  private static final int TOO_LARGE = 3;

  /**
   * Takes a size in MB, the name of the input and paths in it. tar ends with 1 if a file changed
   * meanwhile.
   */
  private static final String SNAPSHOT =
      """
      cd /from || exit
      if [[ -d $2 ]]; then
        size=$(du --summarize --total --block-size=1M --apparent-size "${@:3}" 2>/dev/null | tail -n 1 | cut -f1)
        (( size <= $1 )) || { mkdir -p "/inputs/$2"; exit 3; }
      elif [[ ! -f $2 ]]; then
        echo "it is neither a regular file nor a folder"; exit 4
      fi
      tar --create --numeric-owner --warning=none --exclude-tag-under=PG_VERSION \\
        --exclude=member/snap --exclude=member/wal "${@:3}" |
        tar --extract --numeric-owner --preserve-permissions --directory /inputs
      (( PIPESTATUS[0] <= 1 && PIPESTATUS[1] == 0 ))
      """;

  private final Map<Source, Input> inputs = new LinkedHashMap<>();
  private final int megabytes;
  private final List<Path> written;

  /**
   * @param name a path as Compose's model has it, or the name of a volume in the file
   * @param subpath the part of the volume that is mounted; empty for all of it
   */
  private record Source(boolean isVolume, String name, String subpath) {
    Path path() {
      return Path.of(ComposeProject.Model.plain(name));
    }
  }

  /**
   * A snapshot.
   *
   * @param name its path in the volume
   * @param content empty if only the engine can tell
   * @param services those that mount it
   */
  record Input(String name, Optional<MountContent> content, Set<String> services) {
    /** The paths that the helper has to copy. */
    private List<String> unreadable() {
      return content
          .map(known ->
              known.unreadable().stream()
                  .map(path -> Path.of(name).resolve(known.root().relativize(path)).toString())
                  .toList())
          .orElse(List.of(name));
    }
  }

  /**
   * @param megabytes the largest size of a folder
   * @param written the folders that services write
   */
  CopyInputs(int megabytes, List<Path> written) {
    this.written = written;
    this.megabytes = megabytes;
  }

  /** A file, or a folder that no service writes. */
  Input whole(String service, String path) {
    var source = new Source(false, path, "");
    return add(
        service, source, () -> Optional.of(MountContent.whole(source.path(), megabytes, written)));
  }

  /** A folder that a service may write. */
  Input withoutData(String service, String path) {
    var source = new Source(false, path, "");
    return add(
        service, source, () -> Optional.of(MountContent.withoutData(source.path(), megabytes)));
  }

  /** A path that this user cannot access. */
  Input inaccessible(String service, String path) {
    return add(service, new Source(false, path, ""), Optional::empty);
  }

  /** A volume of the user's. */
  Input volume(String service, String volume, String subpath) {
    return add(service, new Source(true, volume, subpath), Optional::empty);
  }

  private Input add(String service, Source source, Supplier<Optional<MountContent>> content) {
    Input input =
        inputs.computeIfAbsent(
            source, _ -> new Input("input" + (inputs.size() + 1), content.get(), new HashSet<>()));
    input.services().add(service);
    return input;
  }

  /** Whether the helper has anything to copy. */
  boolean needsHelper() {
    return inputs.values().stream().anyMatch(input -> !input.unreadable().isEmpty());
  }

  /** The names in the file of the user's volumes, by their names in the copy's project. */
  Map<String, String> usersVolumes() {
    Map<String, String> volumes = new LinkedHashMap<>();
    inputs.forEach((source, input) -> {
      if (source.isVolume()) {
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
      if (!input.unreadable().isEmpty()) {
        ObjectNode mount =
            source.isVolume()
                ? Mounts.unfilled(original(input), from)
                : Mounts.bind(source.name(), from);
        if (!source.subpath().isEmpty()) {
          mount.withObjectProperty("volume").put("subpath", source.subpath());
        }
        mounts.add(mount.put("read_only", true));
      }
    });
    return mounts.add(Mounts.unfilled(VOLUME, "/" + VOLUME));
  }

  /**
   * Takes the snapshots. A folder that is too large stays empty, with a warning, unless a member
   * needs it: a service for monitoring may mount all logs of the machine.
   *
   * @param receiver a running container that mounts the volume
   * @param helper the container with {@link #mounts}, if one is needed
   * @param needed whether a member needs a service
   * @throws EnvironmentFailed when a source cannot be copied
   */
  void fill(ContainerEngine engine, String receiver, String helper, Predicate<String> needed) {
    inputs.forEach((source, input) -> {
      if (input.content().filter(MountContent::isTooLarge).isPresent()) {
        tooLarge(source, input, needed);
      }
    });
    if (!inputs.isEmpty()) {
      send(engine, receiver);
    }
    inputs.forEach((source, input) -> {
      if (input.unreadable().isEmpty()) {
        return;
      }
      List<String> command = new ArrayList<>(List.of("bash", "-c", SNAPSHOT, "snapshot"));
      Stream.concat(Stream.of("" + megabytes, input.name()), input.unreadable().stream())
          .forEach(command::add);
      ExecAnswer answer = engine.exec(helper, "root", LIMIT, command.toArray(String[]::new));
      if (answer.exitCode() == TOO_LARGE) {
        tooLarge(source, input, needed);
      } else if (!answer.ok()) {
        throw new UnsupportedProject(
            "could not copy the mount source `%s`: %s; give this user access to it"
                .formatted(source.path(), answer.describe().lines().findFirst().orElse("")));
      }
    });
  }

  private void tooLarge(Source source, Input input, Predicate<String> needed) {
    String problem =
        "the mount source `%s` is larger than %d MB; increase `disk` in the environment file"
            .formatted(source.path(), megabytes);
    if (input.services().stream().anyMatch(needed)) {
      throw new UnsupportedProject(problem);
    }
    LOG.warning("mounted an empty folder in the copy, because " + problem);
  }

  /** The temporary file has no name once it is open, so that no secret outlives this process. */
  private void send(ContainerEngine engine, String receiver) {
    try (FileChannel file =
        FileChannel.open(
            Files.createTempFile("ordeal-", ".tar"),
            StandardOpenOption.READ,
            StandardOpenOption.WRITE,
            StandardOpenOption.DELETE_ON_CLOSE)) {
      var archive = new InputArchive(new BufferedOutputStream(Channels.newOutputStream(file)));
      for (Input input : inputs.values()) {
        if (input.content().isPresent()) {
          archive.add(VOLUME + "/" + input.name(), input.content().get());
        }
      }
      archive.finish();
      // The engine refuses symbolic links that lead out of the folder into which it extracts.
      var copy =
          engine
              .client()
              .copyArchiveToContainerCmd(receiver)
              .withRemotePath("/")
              .withTarInputStream(Channels.newInputStream(file.position(0)));
      // Closing the file ends an upload that takes too long.
      CompletableFuture.runAsync(copy::exec, Thread::startVirtualThread)
          .get(LIMIT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      throw new EnvironmentFailed(
          "could not copy the mounted files to the engine within %s; mount smaller files"
              .formatted(DurationText.of(LIMIT)),
          e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new EnvironmentFailed("interrupted while copying the mounted files", e);
    } catch (IOException | ExecutionException e) {
      throw new EnvironmentFailed("could not copy the mounted files to the engine: " + e, e);
    }
  }
}
