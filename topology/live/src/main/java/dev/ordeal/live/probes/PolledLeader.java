package dev.ordeal.live.probes;

import dev.ordeal.environment.running.Probes.LeaderKey;
import dev.ordeal.names.NodeName;
import java.util.List;
import java.util.Optional;

/**
 * Reports the leader of an environment whose leader key cannot be read, as that key would change.
 */
final class PolledLeader {
  private long revision;
  private Optional<NodeName> last = Optional.empty();

  /**
   * The changes since the last call. Between two leaders there was a moment without one, which is
   * often too short to be seen; a direct change of the key would be reported as a bug of the
   * agents.
   */
  List<LeaderKey> seen(Optional<NodeName> now) {
    if (revision > 0 && now.equals(last)) {
      return List.of();
    }
    boolean isHandover = last.isPresent() && now.isPresent();
    last = now;
    return isHandover
        ? List.of(new LeaderKey(Optional.empty(), ++revision), new LeaderKey(now, ++revision))
        : List.of(new LeaderKey(now, ++revision));
  }
}
