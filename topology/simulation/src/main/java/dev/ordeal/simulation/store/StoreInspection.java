package dev.ordeal.simulation.store;

import dev.ordeal.environment.running.Probes.LeaderKey;
import dev.ordeal.evidence.Reach;
import dev.ordeal.names.NodeName;
import dev.ordeal.world.Mailbox;
import java.time.Duration;
import java.util.Optional;

/** The probes' own access to the store: it bypasses all links and the agent's client. */
public interface StoreInspection {
  /** Attempts a write through one member. */
  Reach write(NodeName member, String key, String value, Duration limit);

  /** Reads a key linearizably through the first member that answers; empty if none does. */
  Optional<Entry> read(String key, Duration limit);

  /** The leader of the store, according to the first member that knows one. */
  Optional<NodeName> leader(Duration limit);

  /** The current value of {@code key} and every later change. */
  Mailbox<LeaderKey> watch(String key);

  /** The result of a read; {@code value} is empty if there is no such key. */
  record Entry(Optional<String> value) {}
}
