package dev.ordeal.agent.cycle;

import dev.ordeal.agent.policy.model.ClusterStatus;
import dev.ordeal.agent.policy.model.HistoryLine;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.UnreadableKey;
import java.time.Duration;
import java.util.List;

/**
 * Writes the keys whose values the policy does not supply. Each method returns whether the store
 * has the value now, or a sufficiently recent one.
 */
record DerivedKeys(AgentParts parts, AgentState agentState, PositionPace statusPace) {

  /** A value written in the meantime takes precedence. */
  boolean restoreConfiguration(Observation seen) {
    boolean restored =
        parts
            .dcs()
            .replaceConfiguration(
                agentState.configuration().orElse(parts.bootstrapConfiguration()),
                seen.store().configuration().revision());
    if (restored) {
      parts.log().warning("invalid /config in the DCS; restored the last valid configuration");
    }
    return restored;
  }

  boolean writeStatus(Observation seen) {
    ClusterStatus status =
        new ClusterStatus(
            seen.server().wal().position(),
            SlotPositions.of(seen, agentState.slots()),
            agentState.retention().published(seen));
    ClusterStatus stored =
        seen.store().isUnreadable(UnreadableKey.STATUS)
            ? ClusterStatus.UNKNOWN
            : seen.store().status();
    Duration interval = seen.settings().timing().loopWait();
    if (status.equals(stored)
        || (status.onlyAdvances(stored)
            && statusPace.postponedUntil(seen.now(), interval).isPresent())) {
      return true;
    }
    boolean written = parts.dcs().writeStatus(status, seen.me());
    if (written) {
      statusPace.written(seen.now());
    }
    return written;
  }

  boolean writeHistory(Observation seen) {
    List<HistoryLine> lines =
        TimelineHistory.merged(
            parts.postgres().timelineHistory(),
            seen.server().wal().timeline().orElse(1),
            seen.store().timelines().history().orElse(List.of()),
            seen.settings().maximumTimelinesHistory(),
            Timestamps.iso(parts.world().wallClock()),
            seen.me());
    return parts.dcs().writeHistory(lines, seen.me());
  }
}
