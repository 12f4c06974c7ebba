package dev.ordeal.containers.faults;

import java.io.IOException;

/**
 * Connects a member's machine with every network. A machine that loses its power falls silent at
 * once, whereas a kernel tells the peers of a killed process that it has ended.
 */
public interface NetworkPlug {
  /** For containers whose network ends with them. */
  NetworkPlug ENDS_WITH_CONTAINER =
      new NetworkPlug() {
        @Override
        public void pull() {}

        @Override
        public void insert() {}
      };

  /** Lets nothing in or out any more. Idempotent. */
  void pull() throws IOException;

  /** Ends {@link #pull}; peers are not notified about earlier connections. Idempotent. */
  void insert() throws IOException;
}
