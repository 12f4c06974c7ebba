package dev.ordeal.live.discovery;

import java.util.Optional;

/**
 * What discovery has observed of a running PostgreSQL server.
 *
 * @param port empty while other services cannot reach it, as during the initialization of an image
 * @param systemIdentifier empty if its control file could not be read
 * @param facts empty if it has not answered
 * @param failure why it has not
 */
record SeenServer(
    Optional<Integer> port,
    Optional<String> systemIdentifier,
    Optional<Facts> facts,
    Optional<Failure> failure) {
  /**
   * The server's answers.
   *
   * @param startTime that of the postmaster, by which a session through a proxy is traced to it
   * @param streaming whether it receives WAL from another server
   * @param standbyNames {@code synchronous_standby_names}
   * @param synchronousCommit {@code synchronous_commit}
   */
  record Facts(
      String user,
      String database,
      String version,
      String startTime,
      boolean inRecovery,
      boolean streaming,
      String standbyNames,
      String synchronousCommit) {}
}
