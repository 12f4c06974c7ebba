package dev.ordeal.containers.faults;

import dev.ordeal.environment.fault.Cut;
import java.io.IOException;
import java.util.List;

/**
 * Disconnects a member's machine from all networks and reconnects it, to imitate a power loss. A
 * machine that loses its power falls silent at once, whereas a kernel tells the peers of a killed
 * process that it has ended.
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

  /**
   * Drops the datagrams that the member would get on the ports of {@code flows}, where they do not
   * pass the links.
   *
   * @param holder a name that no other fault has
   */
  default void dropDatagrams(String holder, List<Cut.Flow> flows) throws IOException {}

  /** Ends {@link #dropDatagrams} with the same arguments. Idempotent. */
  default void passDatagrams(String holder, List<Cut.Flow> flows) throws IOException {}
}
