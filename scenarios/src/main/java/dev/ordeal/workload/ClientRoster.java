package dev.ordeal.workload;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Assigns the names under which the clients of one kind appear in the evidence, and tracks the
 * current ones of the regular clients.
 */
final class ClientRoster {
  private final String kind;
  private final AtomicInteger last = new AtomicInteger();
  private final AtomicReferenceArray<@Nullable ClientIdentity> regulars;

  /** The former identities of regular clients that had an acknowledged operation. */
  private final List<String> retired = new CopyOnWriteArrayList<>();

  ClientRoster(String kind, int regulars) {
    this.kind = kind;
    this.regulars = new AtomicReferenceArray<>(regulars);
  }

  /** Supplies identities for the client at an index; only those of regular clients are tracked. */
  Supplier<ClientIdentity> identitiesOf(int index) {
    return () -> {
      var identity = new ClientIdentity(kind, last.incrementAndGet());
      if (index < regulars.length()) {
        ClientIdentity former = regulars.getAndSet(index, identity);
        if (former != null && former.wasAcknowledged()) {
          retired.add(former.name());
        }
      }
      return identity;
    };
  }

  /**
   * The current name of the regular client at {@code index} modulo their number, or the first name
   * of this kind if there is none yet. Even turns go through the retired names instead.
   */
  String toRead(int index, long turn) {
    if (turn % 2 == 0 && !retired.isEmpty()) {
      return retired.get((int) ((index + turn / 2) % retired.size()));
    }
    ClientIdentity current = regulars.get(index % regulars.length());
    return current == null ? kind + 1 : current.name();
  }
}
