package dev.ordeal.live.inspection;

/**
 * A process in a container.
 *
 * @param pid as the container sees it
 * @param parent 0 if the parent is outside the container
 * @param uid the effective one
 */
public record RunningProcess(int pid, int parent, int uid, CommandLine command) {
  /** See {@link CommandLine#program}. */
  public String program() {
    return command.program();
  }
}
