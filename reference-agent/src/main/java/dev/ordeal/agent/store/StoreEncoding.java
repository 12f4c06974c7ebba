package dev.ordeal.agent.store;

import dev.ordeal.agent.json.Json;
import dev.ordeal.agent.policy.model.ClusterStatus;
import dev.ordeal.agent.policy.model.HistoryLine;
import dev.ordeal.agent.policy.model.LeaderKey;
import dev.ordeal.agent.policy.model.LeaseId;
import dev.ordeal.agent.policy.model.SyncState;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Encodes the values in the store as compact JSON. Pure. */
final class StoreEncoding {
  private StoreEncoding() {}

  static String status(ClusterStatus status) {
    Map<String, Object> value = new LinkedHashMap<>();
    status.optime().ifPresent(lsn -> value.put("optime", lsn.bytes()));
    if (!status.slots().isEmpty()) {
      Map<String, Object> slots = new LinkedHashMap<>();
      status.slots().forEach((name, lsn) -> slots.put(name, lsn.bytes()));
      value.put("slots", slots);
    }
    if (!status.retainSlots().isEmpty()) {
      value.put("retain_slots", List.copyOf(status.retainSlots()));
    }
    return Json.text(value);
  }

  static String sync(SyncState state) {

    Map<String, Object> value = new LinkedHashMap<>();
    value.put("leader", state.leader().orElse(null));
    value.put("quorum", state.quorum());
    value.put(
        "sync_standby", state.standbys().isEmpty() ? null : String.join(",", state.standbys()));
    return Json.text(value);
  }

  static String renewal(LeaseId lease, Duration timeToLive) {
    Map<String, Object> value = new LinkedHashMap<>();
    value.put("lease", lease.text());
    value.put("ttl_ms", timeToLive.toMillis());
    return Json.text(value);
  }

  static String unfenced(LeaderKey held) {
    Map<String, Object> value = new LinkedHashMap<>();
    value.put("leader", held.name());
    value.put("lease", held.lease().text());
    return Json.text(value);
  }

  static String history(List<HistoryLine> lines) {
    return Json.text(lines.stream().map(HistoryLine::fields).toList());
  }
}
