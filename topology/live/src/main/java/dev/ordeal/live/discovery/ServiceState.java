package dev.ordeal.live.discovery;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedSet;

/**
 * A service of a Compose copy as the container engine reports it.
 *
 * @param exitCode of its last exit; empty if the engine reports none
 * @param restarts how often the engine has started it again
 * @param omission why the copy does not run it
 */
public record ServiceState(
    String service,
    Status status,
    OptionalLong exitCode,
    int restarts,
    Optional<String> omission,
    Definition definition) {
  /** The state of its container. */
  public enum Status {
    /** It has not been started yet, or is omitted. */
    CREATED,
    /** It runs, and its health check has neither passed nor finally failed. */
    STARTING,
    RUNNING,
    /** It has exited, and the engine will start it again. */
    RESTARTING,
    EXITED
  }

  /**
   * What the project and the image prescribe for a service.
   *
   * @param command the entry point and the command, each on a line
   * @param variables the names of its variables
   * @param mounts how many files, folders and volumes it mounts
   * @param addresses those that the copy has assigned to it
   * @param published the ports in the container that the project publishes
   * @param networkOwner the service whose network namespace it shares
   */
  public record Definition(
      String command,
      SortedSet<String> variables,
      int mounts,
      List<String> addresses,
      List<Integer> published,
      Optional<String> networkOwner) {
    /** Without the command, which may contain a password. */
    @Override
    public String toString() {
      return "at " + addresses;
    }
  }

  /** The state for a look that was taken just before its container started. */
  public ServiceState justStarted() {
    return new ServiceState(service, Status.CREATED, exitCode, restarts, omission, definition);
  }

  /** The same service, counted as a part of {@code host}; as its own if that is its name. */
  public ServiceState within(String host) {
    return new ServiceState(
        service,
        status,
        exitCode,
        restarts,
        omission,
        new Definition(
            definition.command,
            definition.variables,
            definition.mounts,
            definition.addresses,
            definition.published,
            Optional.of(host).filter(name -> !name.equals(service))));
  }

  public boolean runs() {
    return status == Status.STARTING || status == Status.RUNNING;
  }

  /** Whether it does not run now, and its last exit is not known to be a success. */
  public boolean hasFailed() {
    return (status == Status.EXITED || status == Status.RESTARTING)
        && !exitCode.equals(OptionalLong.of(0));
  }

  /** The exit code for messages, after "with". */
  public String exitCodeText() {
    return exitCode.isPresent() ? "exit code " + exitCode.getAsLong() : "an unknown exit code";
  }
}
