package dev.ordeal.agent.postgres.process;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The port to the processes of the local server. */
public interface ServerProcess {
  /** What the postmaster can be asked to do. */
  enum Signal {
    /** Reload the configuration. */
    HUP(1),
    /** Fast shutdown. */
    INT(2),
    /** Immediate shutdown. */
    QUIT(3);

    private final int number;

    Signal(int number) {
      this.number = number;
    }

    /** The same on every architecture. */
    int number() {
      return number;
    }
  }

  /** Adopts a server that is already running. */
  void adopt();

  /** Adopts a server that someone else has started since; returns whether there is one. */
  default boolean adoptNew() {
    return false;
  }

  /** Replaces the action that runs whenever the postmaster has ended. */
  void whenItEnds(Runnable action);

  /**
   * Cleans up after a killed server: kills its remaining processes, which may still write and whose
   * shared memory prevents another start, and deletes its lock files.
   *
   * @param sockets the lock files of its sockets
   */
  void cleanUpAfterCrash(List<Path> sockets);

  /**
   * Starts the server on its data directory, with further {@code arguments}; does not wait for it.
   */
  void start(List<String> arguments);

  /** Empty while the server is down. */
  Optional<Long> pid();

  boolean isAlive();

  /** As {@link #isAlive}, but false if it has been killed and cannot exit because a disk hangs. */
  default boolean mayRun() {
    return isAlive();
  }

  /** As {@link #isAlive}, but false in the first moments of a start, when SIGHUP would end it. */
  default boolean handlesReload() {
    return isAlive();
  }

  /** Whether the server accepts connections, perhaps read-only. */
  boolean takesConnections();

  /** Sends a signal to the postmaster only; returns whether it was sent. */
  boolean signal(Signal signal);

  /** The child process with this number, if it exists now. */
  Optional<Child> child(long pid);

  /** A child of the postmaster; a later process with the same number is not affected. */
  interface Child {
    /** SIGTERM, as by {@code pg_terminate_backend()}; returns whether it was sent. */
    boolean terminate();

    /** SIGHUP, which ends a sleep of the process. */
    default void wake() {}
  }

  /** Kills every process of the server. */
  void killAll();

  /**
   * A number that changes while the server works on its start, promotion or stop; empty if unknown.
   */
  Optional<Long> activity(boolean stopping);
}
