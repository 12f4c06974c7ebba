package dev.ordeal.agent.postgres.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Measures the work of the server processes that a connection, a promotion, a checkpoint or a
 * shutdown waits for. It reads {@code /proc}, since a server that is stopping answers no query.
 */
public record ServerActivity(Path proc) {
  public static final ServerActivity LOCAL = new ServerActivity(Path.of("/proc"));

  /** The title of a client's backend ends with the client's address. */
  private static final Pattern CLIENT = Pattern.compile("\\(\\d+\\)|\\[local]");

  /** A process that only waits still reads a few bytes and uses a little CPU time. */
  private static final long BYTES_PER_UNIT = 4096;

  private static final long TICKS_PER_UNIT = 100;

  /** Fields of {@code /proc/PID/stat}, counted from the one after the program name. */
  private static final int USER_TICKS = 11;

  private static final int SYSTEM_TICKS = 12;

  /**
   * A number that changes while the server works. During recovery only the startup process counts:
   * queries and restartpoints go on while it hangs. Otherwise the checkpointer counts, and during a
   * shutdown also the archiver with its command, and the WAL senders.
   *
   * @param postmaster empty if no server runs, which is no activity
   * @return empty if {@code /proc} cannot be read: a constant would look like a server that hangs
   */
  public Optional<Long> of(Optional<ProcessHandle> postmaster, boolean stopping) {
    try {
      // Without /proc, a running server and its children would seem to be absent.
      read(ProcessHandle.current(), "stat");
      return Optional.of(postmaster.map(process -> measure(process, stopping)).orElse(0L));
    } catch (UncheckedIOException unreadable) {
      return Optional.empty();
    }
  }

  /** A number that changes while any of these processes works; empty if unknown. */
  Optional<Long> ofAll(List<ProcessHandle> processes) {
    try {
      return Optional.of(processes.stream().mapToLong(this::work).sum());
    } catch (UncheckedIOException unreadable) {
      return Optional.empty();
    }
  }

  private long measure(ProcessHandle postmaster, boolean stopping) {
    List<ProcessHandle> children = postmaster.children().toList();
    List<ProcessHandle> startup = ofType(children, "startup").toList();
    Stream<ProcessHandle> archiving =
        ofType(stopping ? children : List.of(), "archiver")
            .flatMap(archiver -> Stream.concat(Stream.of(archiver), archiver.descendants()));
    Stream<ProcessHandle> sending =
        children.stream()
            .filter(child -> stopping && read(child, "cmdline").contains(": walsender "));
    if (!startup.isEmpty()) {
      return startup.stream().mapToLong(this::work).sum();
    }
    return Stream.concat(ofType(children, "checkpointer"), archiving).mapToLong(this::work).sum()
        + sending.mapToLong(this::walRead).sum();
  }

  /**
   * CPU time shows no progress here: while a standby answers without confirming the last record,
   * its WAL sender asks again at once ({@code WalSndDone}).
   */
  private long walRead(ProcessHandle sender) {
    String io = io(sender);
    return io.isEmpty() ? work(sender) : counter(io, "rchar") / BYTES_PER_UNIT;
  }

  private Stream<ProcessHandle> ofType(List<ProcessHandle> children, String type) {
    return children.stream().filter(child -> isOfType(read(child, "cmdline"), type));
  }

  /**
   * @param title {@code postgres: CLUSTER_NAME: TYPE ACTIVITY}, with or without a cluster name
   */
  static boolean isOfType(String title, String type) {
    return (title.replace('\0', ' ') + " ").contains(": " + type + " ")
        && !CLIENT.matcher(title).find();
  }

  /**
   * Bytes read and written, and CPU time. A long {@code fsync} changes neither, but the process is
   * woken whenever a part is on disk. Without I/O accounting every tick counts.
   */
  private long work(ProcessHandle process) {
    String[] fields = statFields(process);
    if (fields.length <= SYSTEM_TICKS) {
      return 0;
    }
    long ticks = Long.parseLong(fields[USER_TICKS]) + Long.parseLong(fields[SYSTEM_TICKS]);
    long wakeUps =
        fields[0].equals("D") ? counter(read(process, "status"), "voluntary_ctxt_switches") : 0;
    String io = io(process);
    long bytes = counter(io, "rchar") + counter(io, "wchar");
    return wakeUps + (io.isEmpty() ? ticks : bytes / BYTES_PER_UNIT + ticks / TICKS_PER_UNIT);
  }

  private String[] statFields(ProcessHandle process) {
    String stat = read(process, "stat");
    return stat.substring(stat.lastIndexOf(')') + 1).strip().split(" ", -1);
  }

  /** Empty without I/O accounting, or without the permission to read it. */
  private String io(ProcessHandle process) {
    try {
      return read(process, "io");
    } catch (UncheckedIOException unavailable) {
      return "";
    }
  }

  private static long counter(String file, String name) {
    Matcher line = Pattern.compile("(?m)^" + name + ":\\s*(\\d+)").matcher(file);
    return line.find() ? Long.parseLong(line.group(1)) : 0;
  }

  /** Empty if the process has ended. */
  private String read(ProcessHandle process, String name) {
    try {
      return Files.readString(
          proc.resolve(Long.toString(process.pid()), name), StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      if (process.equals(ProcessHandle.current()) || process.isAlive()) {
        throw new UncheckedIOException(e);
      }
      return "";
    }
  }
}
