package dev.ordeal.agent.processes;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A live process, from {@code /proc/PID/stat}. Unlike {@code cmdline} and {@code maps}, that file
 * can be read while the process waits for a disk.
 *
 * @param started clock ticks since boot; tells the process from a later one with its number
 * @param forked whether it runs its parent's program, as a backend does
 * @param name the first 15 bytes of the name by which its program was started
 */
public record ProcessStatus(long pid, long started, long parent, boolean forked, String name) {
  private static final Path PROC = Path.of("/proc");
  private static final int SIGHUP = 1;
  private static final int SIGKILL = 9;

  /** Fields, counted from the one after the name. */
  private static final int STATE = 0;

  private static final int PARENT = 1;
  private static final int FLAGS = 6;
  private static final int STARTED = 19;

  private static final int PF_FORKNOEXEC = 0x40;

  /**
   * Empty if the process has ended, is a zombie, or is hidden from this user.
   *
   * @throws UncheckedIOException if that is unknown, as without a free file descriptor
   */
  public static Optional<ProcessStatus> of(long pid) {
    Path file = PROC.resolve(Long.toString(pid), "stat");
    String stat;
    try {
      stat = Files.readString(file, StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      if (Files.isReadable(file)) {
        throw new UncheckedIOException(e);
      }
      return Optional.empty();
    }
    int end = stat.lastIndexOf(')');
    String[] fields = stat.substring(end + 2).split(" ", STARTED + 2);
    return fields[STATE].equals("Z") || fields[STATE].equals("X")
        ? Optional.empty()
        : Optional.of(
            new ProcessStatus(
                pid,
                Long.parseLong(fields[STARTED]),
                Long.parseLong(fields[PARENT]),
                (Long.parseLong(fields[FLAGS]) & PF_FORKNOEXEC) != 0,
                stat.substring(stat.indexOf('(') + 1, end)));
  }

  static List<ProcessStatus> all() {
    List<ProcessStatus> all = new ArrayList<>();
    try (DirectoryStream<Path> processes = Files.newDirectoryStream(PROC, "[0-9]*")) {
      for (Path process : processes) {
        of(Long.parseLong(process.getFileName().toString())).ifPresent(all::add);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return all;
  }

  public boolean isAlive() {
    return of(pid).filter(now -> now.started == started).isPresent();
  }

  /** Whether it has been sent SIGKILL but waits in the kernel, as for a disk; false if unknown. */
  public boolean isKilled() {
    return hasSignal("ShdPnd", SIGKILL);
  }

  /** Whether it has a handler for SIGHUP; false if unknown. */
  public boolean handlesHangup() {
    return hasSignal("SigCgt", SIGHUP);
  }

  /** Whether it runs as this process's user; false if unknown. */
  boolean isOfSameUser() {
    return field("Uid")
        .filter(user ->
            of(ProcessHandle.current().pid())
                .flatMap(self -> self.field("Uid"))
                .equals(Optional.of(user)))
        .isPresent();
  }

  /** The words of a file such as {@code cmdline}; none if it cannot be read. */
  List<String> words(String entry, String separator) {
    try {
      String text = new String(Files.readAllBytes(file(entry)), StandardCharsets.UTF_8);
      return Stream.of(text.split(separator, -1)).filter(word -> !word.isBlank()).toList();
    } catch (IOException e) {
      return List.of();
    }
  }

  private boolean hasSignal(String set, int signal) {
    return field(set).filter(mask -> new BigInteger(mask, 16).testBit(signal - 1)).isPresent();
  }

  /** The first value of a line of {@code /proc/PID/status}; empty if that cannot be read. */
  private Optional<String> field(String label) {
    try {
      Matcher line =
          Pattern.compile("(?m)^" + label + ":\\s*(\\S+)")
              .matcher(Files.readString(file("status"), StandardCharsets.ISO_8859_1));
      return line.find() ? Optional.of(line.group(1)) : Optional.empty();
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** A handle that never signals a later process with this number; empty if this one has ended. */
  public Optional<ProcessHandle> handle() {
    return ProcessHandle.of(pid).filter(_ -> isAlive());
  }

  Path file(String entry) {
    return PROC.resolve(Long.toString(pid), entry);
  }
}
