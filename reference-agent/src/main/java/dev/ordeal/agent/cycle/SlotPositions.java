package dev.ordeal.agent.cycle;

import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.StandbyName;
import dev.ordeal.agent.policy.replication.SlotNames;
import dev.ordeal.names.Lsn;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Confirmed positions of a leader's slots, by which replicas advance their own copies. Published in
 * the key {@code status} and, without the store, by {@code POST /failsafe}. Pure.
 */
final class SlotPositions {
  /** Of a logical slot that the leader lacks; its entry tells the next leader not to create it. */
  static final Lsn NONE = new Lsn(0);

  private SlotPositions() {}

  /**
   * @param slots positions when the slots were last maintained
   */
  static SortedMap<String, Lsn> of(Observation seen, SortedMap<String, Lsn> slots) {
    SortedMap<String, Lsn> positions = new TreeMap<>();
    boolean publishes =
        !seen.settings().slots().memberTtl().isZero()
            || !seen.settings().slots().permanent().isEmpty();
    if (publishes) {
      seen.settings().logicalSlots().keySet().stream()
          .filter(seen.store().status().slots()::containsKey)
          .forEach(name -> positions.put(name, NONE));
      positions.putAll(slots);
      seen.server().wal().position().ifPresent(lsn -> positions.put(SlotNames.of(seen.me()), lsn));
      for (Member member : seen.store().membersBut(seen.me())) {
        String name = seen.settings().isSynchronous() ? StandbyName.of(member) : member.name();
        seen.server().replication().standbys().stream()
            .filter(standby -> standby.name().equalsIgnoreCase(name))
            .map(Server.Standby::flushed)
            .min(Comparator.naturalOrder())
            .ifPresent(flushed -> positions.put(SlotNames.of(member.name()), flushed));
      }
    }
    return positions;
  }

  /** Reads the positions in a request: integers by name; other values are ignored. */
  static SortedMap<String, Lsn> read(Optional<Object> sent) {
    SortedMap<String, Lsn> positions = new TreeMap<>();
    if (sent.orElse(Map.of()) instanceof Map<?, ?> slots) {
      slots.forEach((name, position) -> {
        if (position instanceof Number bytes) {
          positions.put(String.valueOf(name), new Lsn(bytes.longValue()));
        }
      });
    }
    return positions;
  }
}
