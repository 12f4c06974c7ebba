package dev.ordeal.agent.cycle;

import dev.ordeal.agent.policy.model.MemberRole;
import java.time.Instant;
import java.util.Map;

/** Whether a requested restart is to be carried out. Pure. */
final class RestartConditions {
  private RestartConditions() {}

  /** The state of a scheduled restart. */
  enum Due {
    WAITS,
    /** The server has been restarted since the request. */
    ALREADY_RESTARTED,
    /** It is due, but its conditions do not hold. */
    CONDITIONS_NOT_MET,
    NOW
  }

  /**
   * Whether all filters hold: {@code role}, {@code postgres_version} (the server must be older) and
   * {@code restart_pending}.
   *
   * @param role this node's role
   * @param pending whether any parameter waits for a restart
   */
  static boolean hold(
      Map<String, Object> filters, ServerStatus server, MemberRole role, boolean pending) {
    Object wanted = filters.get("role");
    Object below = filters.get("postgres_version");
    return (wanted == null || wanted.equals(role.text()))
        && (below == null || server.serverVersion() < number(below.toString()))
        && (!filters.containsKey("restart_pending") || pending);
  }

  static Due due(
      NodeSnapshot.ScheduledRestart restart,
      ServerStatus server,
      MemberRole role,
      boolean pending,
      Instant now) {
    if (!server.postmasterStartTime().equals(restart.postmasterStartTime())) {
      return Due.ALREADY_RESTARTED;
    }
    if (now.isBefore(restart.schedule())) {
      return Due.WAITS;
    }
    return hold(restart.filters(), server, role, pending) ? Due.NOW : Due.CONDITIONS_NOT_MET;
  }

  /** {@code 17.2} as in {@code server_version_num}, 170002; {@code 9.6.3} as 90603. */
  private static int number(String version) {
    String[] parts = version.split("\\.", -1);
    int major = Integer.parseInt(parts[0]);
    int minor = parts.length > 1 ? Integer.parseInt(parts[1]) : 0;
    int patch = parts.length > 2 ? Integer.parseInt(parts[2]) : 0;
    return major >= 10 ? major * 10_000 + minor : major * 10_000 + minor * 100 + patch;
  }
}
