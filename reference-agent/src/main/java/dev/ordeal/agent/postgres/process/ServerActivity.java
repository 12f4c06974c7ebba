package dev.ordeal.agent.postgres.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Measures the work of the server processes that a promotion, a checkpoint or a shutdown waits for.
 * It reads {@code /proc}, since a server that is stopping answers no query.
 */
public final class ServerActivity {
  /** The title of a client's backend ends with the client's address. */
  private static final Pattern CLIENT = Pattern.compile("\\(\\d+\\)|\\[local]");

  /** A process that only waits still reads a few bytes and uses a little processor time. */
  private static final long BYTES_PER_UNIT = 4096;

  private static final long TICKS_PER_UNIT = 100;

  /** Fields of {@code /proc/PID/stat}, counted from the one after the program name. */
  private static final int USER_TICKS = 11;

  private static final int SYSTEM_TICKS = 12;

  private ServerActivity() {}

  /**
   * A number that changes while the server works. During recovery only the startup process counts:
   * queries and restartpoints go on while it hangs. Otherwise the checkpointer counts, and during a
   * shutdown also the archiver with its command, and the WAL senders.
   */
  public static long of(ProcessHandle postmaster, boolean stopping) {
    List<ProcessHandle> children = postmaster.children().toList();
    List<ProcessHandle> startup = ofType(children, "startup").toList();
    Stream<ProcessHandle> archiving =
        ofType(stopping ? children : List.of(), "archiver")
            .flatMap(archiver -> Stream.concat(Stream.of(archiver), archiver.descendants()));
    Stream<ProcessHandle> sending =
        children.stream()
            .filter(child -> stopping && read(child, "cmdline").contains(": walsender "));
    Stream<ProcessHandle> working =
        startup.isEmpty()
            ? Stream.concat(ofType(children, "checkpointer"), Stream.concat(archiving, sending))
            : startup.stream();
    return working.mapToLong(ServerActivity::work).sum();
  }

  private static Stream<ProcessHandle> ofType(List<ProcessHandle> children, String type) {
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
   * Bytes read and written, and processor time. A long {@code fsync} changes neither, but the
   * process is woken whenever a part is on disk. Without I/O accounting every tick counts.
   */
  private static long work(ProcessHandle process) {
    String stat = read(process, "stat");
    String[] fields = stat.substring(stat.lastIndexOf(')') + 1).strip().split(" ", -1);
    if (fields.length <= SYSTEM_TICKS) {
      return 0;
    }
    long ticks = Long.parseLong(fields[USER_TICKS]) + Long.parseLong(fields[SYSTEM_TICKS]);
    long wakeUps =
        fields[0].equals("D") ? counter(read(process, "status"), "voluntary_ctxt_switches") : 0;
    String io = read(process, "io");
    long bytes = counter(io, "rchar") + counter(io, "wchar");
    return wakeUps + (io.isEmpty() ? ticks : bytes / BYTES_PER_UNIT + ticks / TICKS_PER_UNIT);
  }

  private static long counter(String file, String name) {
    Matcher line = Pattern.compile("(?m)^" + name + ":\\s*(\\d+)").matcher(file);
    return line.find() ? Long.parseLong(line.group(1)) : 0;
  }

  /** Empty if the process has ended or the system has no such file. */
  private static String read(ProcessHandle process, String file) {
    try {
      Path path = Path.of("/proc", Long.toString(process.pid()), file);
      return Files.readString(path, StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      return "";
    }
  }
}
