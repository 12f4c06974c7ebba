package dev.ordeal.live.existing;

import dev.ordeal.environment.plan.DrillFault;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * How the faults of a drill are caused and undone.
 *
 * @param file the environment file; commands run in its folder
 * @param hosts the name of each member's machine, as commands know it
 * @param own the user's commands; other allowed faults use those that Ordeal ships
 * @param deadline after which a timer undoes a fault
 * @param limit of each command
 * @param storeHealth URLs to check before each fault; empty if the file does not say
 */
record DrillCommands(
    Path file,
    Map<String, String> hosts,
    Map<DrillFault, LocalCommands.Scripts> own,
    List<String> ssh,
    String unit,
    Duration deadline,
    Duration limit,
    Optional<List<String>> storeHealth,
    Optional<Restore> restore) {
  /**
   * The command that restores a backup into a server of its own.
   *
   * @param limit until that server accepts queries
   */
  record Restore(Path file, String script, Duration limit) {}
}
