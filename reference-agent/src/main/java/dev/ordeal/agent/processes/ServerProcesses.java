package dev.ordeal.agent.processes;

import dev.ordeal.agent.processes.ServerIdentity.Inode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds and kills the processes of one server: the known postmaster, its children, and every
 * PostgreSQL process whose working directory is the data directory. A name or a number in {@code
 * postmaster.pid} alone proves nothing. A backend whose postmaster has died and whose working
 * directory is hidden counts for every server of its user: none can use it any more.
 *
 * <p>The methods throw {@link UncheckedIOException} if {@code /proc} cannot be read.
 *
 * <p>The postmaster enters the data directory before it writes its lock file ({@code
 * ChangeToDataDir}), and its children inherit it. A hung disk can delay the exit of a killed
 * process, but that process runs none of its code again.
 *
 * @param program file name of the server's program, which {@code bin_name} may change
 */
public record ServerProcesses(Path dataDirectory, String program) {
  private static final int LONGEST_NAME = 15;

  /** Whether it is a PostgreSQL process of any data directory. Some vendors prefix the name. */
  public boolean isPostgres(ProcessStatus process) {
    String name = process.name();
    return name.endsWith("postgres")
        || name.endsWith("postmaster")
        || name.equals(program.substring(0, Math.min(program.length(), LONGEST_NAME)));
  }

  /** Whether it is a PostgreSQL process that works in the data directory. */
  public boolean contains(ProcessStatus process) {
    return hasPath(process) || hasInode(process, Optional.empty());
  }

  /** Linux hides the working directory of a process with another group or with capabilities. */
  public boolean isOpaque(ProcessStatus process) {
    return isPostgres(process) && link(process.file("cwd")).isEmpty();
  }

  /**
   * Finds the postmaster without its lock file, as the parent of other server processes, even if
   * its data directory has been moved.
   */
  public Optional<ProcessStatus> postmaster() {
    List<ProcessStatus> all = ProcessStatus.all().stream().filter(this::isPostgres).toList();
    return all.stream()
        .filter(parent -> all.stream().anyMatch(child -> child.parent() == parent.pid()))
        .filter(parent -> contains(parent) || wasStartedOnPath(parent))
        .min(Comparator.comparingLong(ProcessStatus::started));
  }

  private boolean wasStartedOnPath(ProcessStatus process) {
    List<String> option = List.of("-D", dataDirectory.toAbsolutePath().toString());
    return hasOwnMounts(process)
        && Collections.indexOfSubList(process.words("cmdline", "\0"), option) >= 0;
  }

  /** Loads the code of the first signals, which would otherwise delay them. */
  public static void prepareKill() {
    ProcessStatus.of(ProcessHandle.current().pid())
        .map(ServerIdentity::of)
        .ifPresent(ServerProcesses::family);
  }

  /**
   * The postmaster, then its children from the youngest, since those serve the clients. Far quicker
   * than a search, but not every kernel lists children.
   */
  private static List<ProcessHandle> family(ServerIdentity known) {
    List<ProcessHandle> family = new ArrayList<>();
    known
        .postmaster()
        .ifPresent(postmaster -> {
          postmaster.handle().ifPresent(family::add);
          for (String child :
              postmaster.words("task/" + known.pid() + "/children", " ").reversed()) {
            ProcessHandle.of(Long.parseLong(child.strip())).ifPresent(family::add);
          }
        });
    return family;
  }

  /** Asks a file system, which might hang, only if it finds no process otherwise. */
  public boolean isRunning(Optional<ServerIdentity> known) {
    return !find(ProcessStatus.all(), known).isEmpty();
  }

  /**
   * Sends SIGKILL until no process without one is found; returns whether there was any. It does not
   * wait: a killed process may stay in the kernel on a hung disk, but runs none of its code again.
   *
   * @throws UncheckedIOException also if a signal was refused
   */
  public boolean killAll(Optional<ServerIdentity> known) {
    boolean any = false;
    if (known.isPresent()) {
      for (ProcessHandle process : family(known.get())) {
        any |= process.destroyForcibly();
      }
    }
    return killFound(known) || any;
  }

  private boolean killFound(Optional<ServerIdentity> known) {
    Set<Long> tried = new HashSet<>();
    boolean refused = false;
    while (true) {
      List<ProcessStatus> rest =
          ProcessStatus.all().stream().filter(each -> !tried.contains(each.pid())).toList();
      boolean more = false;
      for (ProcessStatus process : find(rest, known)) {
        tried.add(process.pid());
        boolean ends = kill(process);
        more |= ends;
        refused |= !ends;
      }
      if (!more && refused) {
        throw new UncheckedIOException(new IOException("no permission to send SIGKILL"));
      } else if (!more) {
        return !tried.isEmpty();
      }
    }
  }

  private static boolean kill(ProcessStatus process) {
    return process.handle().filter(ProcessHandle::destroyForcibly).isPresent()
        || !process.isAlive();
  }

  private List<ProcessStatus> find(List<ProcessStatus> all, Optional<ServerIdentity> known) {
    List<ProcessStatus> found = findInMemory(all, known);
    Optional<Inode> directory = known.flatMap(ServerIdentity::directory);
    return found.isEmpty()
        ? all.stream().filter(each -> hasInode(each, directory)).toList()
        : found;
  }

  /** Oldest first, so that the postmaster starts no new ones. */
  private List<ProcessStatus> findInMemory(
      List<ProcessStatus> all, Optional<ServerIdentity> known) {
    long postmaster = known.flatMap(ServerIdentity::postmaster).map(ProcessStatus::pid).orElse(-1L);
    return all.stream()
        .filter(each ->
            each.pid() == postmaster
                || each.parent() == postmaster
                || hasPath(each)
                || isHiddenOrphan(each, known))
        .sorted(Comparator.comparingLong(ProcessStatus::started))
        .toList();
  }

  private boolean isHiddenOrphan(ProcessStatus process, Optional<ServerIdentity> known) {
    return process.forked()
        && known.filter(server -> process.started() < server.started()).isEmpty()
        && isOpaque(process)
        && ProcessStatus.of(process.parent()).filter(this::isPostgres).isEmpty()
        && process.isOfSameUser();
  }

  private boolean hasPath(ProcessStatus process) {
    return isPostgres(process)
        && link(process.file("cwd")).equals(Optional.of(dataDirectory.toAbsolutePath()))
        && hasOwnMounts(process);
  }

  /** In another container, the same path is another directory. */
  private static boolean hasOwnMounts(ProcessStatus process) {
    return link(process.file("ns/mnt")).equals(link(Path.of("/proc/self/ns/mnt")));
  }

  private boolean hasInode(ProcessStatus process, Optional<Inode> known) {
    Optional<Inode> used = isPostgres(process) ? Inode.of(process.file("cwd")) : Optional.empty();
    return used.isPresent() && (used.equals(known) || used.equals(Inode.of(dataDirectory)));
  }

  private static Optional<Path> link(Path link) {
    try {
      return Optional.of(Files.readSymbolicLink(link));
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
