package dev.ordeal.live.discovery;

import java.util.List;
import java.util.Optional;

/**
 * Test sessions that were open at the same time at a {@link ProxyPort}, which show where that port
 * leads.
 *
 * @param failure why the next session could not be opened, if that ended the sample
 * @param connections where the proxy was connected to meanwhile; only known for a proxy without a
 *     {@link Forward}
 */
record Sample(List<Session> sessions, Optional<Failure> failure, List<TargetPort> connections) {
  /**
   * @param requested the database that the client asked for
   * @param database its name on the server
   * @param startTime that of the postmaster that answered a query
   * @param wrote whether a statement succeeded that only a primary can execute
   */
  record Session(String user, String requested, String database, String startTime, boolean wrote) {}

  static Sample failed(Failure failure) {
    return new Sample(List.of(), Optional.of(failure), List.of());
  }
}
