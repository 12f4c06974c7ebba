package dev.ordeal.containers.engine;

import com.github.dockerjava.api.exception.ConflictException;
import dev.ordeal.names.NodeName;
import dev.ordeal.world.AtomicFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Records what every process of a container waits for in the kernel. A Java process also writes a
 * thread dump into the container's log.
 */
public final class ProcessStates {
  private static final Duration LIMIT = Duration.ofSeconds(10);

  /**
   * Prints a line for each process: process ID, parent, state, number of threads, kernel function
   * in which it waits, name; and another for each thread in uninterruptible sleep. Reads no file
   * that could block on the process.
   */
  private static final String SCRIPT =
      """
      for process in /proc/[0-9]*; do
        read -r name 2>/dev/null <"$process/comm" || continue
        read -r stat 2>/dev/null <"$process/stat" || continue
        set -- ${stat##*) }
        read -r waits 2>/dev/null <"$process/wchan" || waits=
        echo "${process#/proc/} $2 $1 ${18} ${waits:--} $name"
        [[ $name != java ]] || kill -QUIT "${process#/proc/}"
        for task in "$process"/task/*; do
          read -r stat 2>/dev/null <"$task/stat" || continue
          set -- ${stat##*) }
          read -r waits 2>/dev/null <"$task/wchan" || waits=
          [[ $1 != D ]] || echo "  thread ${task##*/} D ${waits:--}"
        done
      done
      """;

  private ProcessStates() {}

  /** Writes {@code folder/NAME.processes}; for a container that does not answer, the reason. */
  public static void write(MemberContainer container, Path folder) {
    write(container.name(), container, folder);
  }

  /**
   * As {@link #write(MemberContainer, Path)}, from a container that sees the processes of another.
   *
   * @param name of the file
   */
  public static void write(NodeName name, MemberContainer container, Path folder) {
    try {
      Files.createDirectories(folder);
      AtomicFile.save(folder.resolve(name + ".processes"), states(container));
    } catch (IOException e) {
      throw new UncheckedIOException("could not write to " + folder, e);
    }
  }

  private static String states(MemberContainer container) {
    try {
      var answer = container.exec("root", LIMIT, "bash", "-c", SCRIPT);
      return answer.ok() ? answer.output() : "unknown: " + answer.describe() + "\n";
    } catch (ConflictException e) {
      return "unknown: the container is stopped or paused\n";
    } catch (RuntimeException e) {
      return "unknown: " + e.getMessage() + "\n";
    }
  }
}
