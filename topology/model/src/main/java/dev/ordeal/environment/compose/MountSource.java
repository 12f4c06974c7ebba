package dev.ordeal.environment.compose;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.stream.Stream;

/** The kind of host path that a project mounts. */
public enum MountSource {
  FILE,
  FOLDER,
  /** The root, or a folder of the kernel or of running programs. */
  SYSTEM_FOLDER,
  /** A socket, a pipe or a device: it can be written even through a read-only mount. */
  SPECIAL,
  MISSING,
  /** This user has no access to it, but the engine may have. */
  UNKNOWN;

  /**
   * Follows links, as the engine does.
   *
   * @param source as Compose's model has it
   */
  public static MountSource of(String source) {
    Path path = Path.of(ComposeProject.Model.plain(source));
    try {
      var attributes = Files.readAttributes(path, BasicFileAttributes.class);
      if (attributes.isDirectory()) {
        return isOfSystem(path.toRealPath()) ? SYSTEM_FOLDER : FOLDER;
      }
      return attributes.isRegularFile() ? FILE : SPECIAL;
    } catch (AccessDeniedException e) {
      return isOfSystem(path) ? SYSTEM_FOLDER : UNKNOWN;
    } catch (IOException e) {
      return MISSING;
    }
  }

  /** Desktops mount removable disks below {@code /run/media}. */
  private static boolean isOfSystem(Path path) {
    return path.getParent() == null
        || (!path.startsWith("/run/media")
            && Stream.of("/proc", "/sys", "/dev", "/run", "/var/run", "/var/lib/docker")
                .anyMatch(path::startsWith));
  }
}
