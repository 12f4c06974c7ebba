package dev.ordeal.environment.configuration;

import dev.ordeal.yaml.Position;

/** A server of a {@code haproxy.cfg} that does not lead to its node; see {@link RouteMistakes}. */
public sealed interface RouteMistake {
  HaproxyServer server();

  /** The place of the wrong value, which several servers can inherit from one line. */
  Position position();

  /**
   * The HTTP check goes to a port that is not the REST API's, so the server is never up.
   *
   * @param wrong the server's own port if the check names none
   */
  record CheckPort(HaproxyServer server, Position position, int wrong, int right)
      implements RouteMistake {}

  /** Sessions go to a port that is not PostgreSQL's. */
  record ServerPort(HaproxyServer server, Position position, int wrong, int right)
      implements RouteMistake {}

  /**
   * Sessions go to the address and port of the earlier server {@code first}.
   *
   * @param sharesCheck whether both are checked at the same address and port, too
   */
  record SharedAddress(
      HaproxyServer server, Position position, HaproxyServer first, boolean sharesCheck)
      implements RouteMistake {}

  /** Either the check or the REST API uses TLS, but not both, so the server is never up. */
  record CheckTls(HaproxyServer server, Position position, boolean apiHasTls)
      implements RouteMistake {}
}
