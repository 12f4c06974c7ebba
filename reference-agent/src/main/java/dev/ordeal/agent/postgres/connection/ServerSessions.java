package dev.ordeal.agent.postgres.connection;

import dev.ordeal.agent.postgres.process.ProcessTitles;
import dev.ordeal.agent.postgres.process.ServerSettings;

/**
 * The agent's connections to the local server, separate so that none blocks another.
 *
 * @param heartbeat for status queries
 * @param work for changes to the server
 * @param rest for the REST API
 */
public record ServerSessions(LocalSession heartbeat, LocalSession work, LocalSession rest)
    implements AutoCloseable {

  public static ServerSessions to(
      ServerSettings settings, LocalAddress address, ProcessTitles titles) {
    return new ServerSessions(
        new LocalSession(settings, address, "Patroni heartbeat", titles),
        new LocalSession(settings, address, "Patroni heartbeat", titles),
        new LocalSession(settings, address, "Patroni restapi", titles));
  }

  /** Closes all connections; the next use reconnects. */
  @Override
  public void close() {
    heartbeat.close();
    work.close();
    rest.close();
  }
}
