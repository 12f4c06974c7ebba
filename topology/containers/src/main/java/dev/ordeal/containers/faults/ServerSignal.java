package dev.ordeal.containers.faults;

/**
 * Signals a postmaster and its children. The postmaster is stopped before the children are listed:
 * it then forks no more, and they are not reparented yet. A child that survived SIGKILL could wait
 * forever for a lock of a killed process. The postmaster comes last, since its children would
 * otherwise notice its end and exit in good order.
 */
public final class ServerSignal {
  private static final String SCRIPT =
      """
      [[ $1 == CONT ]] || kill -STOP "$2" || exit
      children=()
      for file in /proc/[0-9]*/stat; do
        read -r pid _ _ parent _ 2>/dev/null <"$file" && [[ $parent == "$2" ]] && children+=("$pid")
      done
      for pid in "${children[@]}"; do
        kill -"$1" "$pid" || [[ ! -e /proc/$pid ]] || exit
      done
      kill -"$1" "$2"
      """;

  private ServerSignal() {}

  /**
   * A command that fails unless the postmaster and all its remaining children got the signal.
   *
   * @param name KILL, STOP or CONT
   */
  public static String[] command(String name, String postmaster) {
    return new String[] {"bash", "-c", SCRIPT, "signal", name, postmaster};
  }
}
