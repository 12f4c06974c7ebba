package dev.ordeal.agent.processes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * A server that the agent has started or adopted. It stays valid when the data directory is moved
 * or becomes unreadable, but only until the server's last process ends: inodes are reused.
 *
 * @param pid of the postmaster
 * @param started as in {@link ProcessStatus}
 */
public record ServerIdentity(long pid, long started, Optional<Inode> directory) {
  /** Identifies a directory under any name. */
  public record Inode(long device, long number) {
    /** Follows links; empty if the path cannot be reached. Waits for a hung network file system. */
    public static Optional<Inode> of(Path path) {
      try {
        Map<String, Object> values = Files.readAttributes(path, "unix:dev,ino");
        return values.get("dev") instanceof Long device && values.get("ino") instanceof Long number
            ? Optional.of(new Inode(device, number))
            : Optional.empty();
      } catch (IOException e) {
        return Optional.empty();
      }
    }
  }

  /** Of a postmaster that already works in its data directory. */
  public static ServerIdentity of(ProcessStatus postmaster) {
    return new ServerIdentity(
        postmaster.pid(), postmaster.started(), Inode.of(postmaster.file("cwd")));
  }

  /** Empty once it has ended. */
  public Optional<ProcessStatus> postmaster() {
    return ProcessStatus.of(pid).filter(process -> process.started() == started);
  }
}
