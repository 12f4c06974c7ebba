package dev.ordeal.live.kubernetes;

import dev.ordeal.environment.plan.DrillFault;
import dev.ordeal.live.existing.LocalCommands;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * How Ordeal's Job is run, and how the faults of a drill are caused.
 *
 * @param file the environment file; commands run in its folder
 * @param authority the certificate with which servers are verified
 * @param labels of the Job's pod
 * @param operator its Deployment, as {@code namespace/name}
 * @param own the user's commands; other allowed faults use the built-in methods
 * @param deadline after which a fault ends by itself
 * @param limit of each command
 */
record JobSettings(
    Path file,
    String image,
    Optional<String> pullSecret,
    SortedMap<String, String> labels,
    SecretEntry password,
    Optional<SecretEntry> authority,
    Optional<String> operator,
    Map<DrillFault, LocalCommands.Scripts> own,
    Duration deadline,
    Duration limit) {
  /** One value of a Secret in the cluster's namespace. Only the Job reads it. */
  record SecretEntry(String secret, String key) {}
}
