package dev.ordeal.adopt;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The only folder that is searched for configuration files. A project may mount anything. */
record ProjectFolder(Path root) {
  /**
   * The Git work tree around {@code composeFile}, else its folder. A work tree that is the home
   * folder or the whole machine is not a project.
   */
  static ProjectFolder of(Path composeFile) {
    Path own = real(composeFile.toAbsolutePath().resolveSibling(""));
    Path home = real(Path.of(System.getProperty("user.home")));
    for (Path folder = own;
        folder != null && !home.startsWith(folder);
        folder = folder.getParent()) {
      if (Files.exists(folder.resolve(".git"))) {
        return new ProjectFolder(folder);
      }
    }
    return new ProjectFolder(own);
  }

  /** A link that leads out of the project is not in it. */
  boolean contains(Path path) {
    return real(path).startsWith(root);
  }

  private static Path real(Path path) {
    try {
      return path.toRealPath();
    } catch (IOException missing) {
      return path.toAbsolutePath().normalize();
    }
  }
}
