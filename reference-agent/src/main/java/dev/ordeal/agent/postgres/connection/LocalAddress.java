package dev.ordeal.agent.postgres.connection;

import dev.ordeal.agent.postgres.process.ServerSettings;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Supplier;

/** Address of the local server: TCP, or a Unix socket with {@code use_unix_socket}. */
public final class LocalAddress {
  private final ServerSettings settings;
  private final Supplier<Path> socketDirectory;

  /**
   * @param socketDirectory read for every connection, since a restart may change it
   */
  public LocalAddress(ServerSettings settings, Supplier<Path> socketDirectory) {
    this.settings = settings;
    this.socketDirectory = socketDirectory;
  }

  /** Host for libpq: a name, or the folder of the socket. */
  public String host() {
    return settings.address().useUnixSocket()
        ? socketDirectory.get().toString()
        : settings.address().localHost();
  }

  /** URL for the JDBC driver, which ignores the host if a socket is used. */
  String url(String database) {
    return "jdbc:postgresql://"
        + (settings.address().useUnixSocket() ? "localhost" : settings.address().localHost())
        + ":"
        + settings.address().port()
        + "/"
        + database;
  }

  /**
   * A connection without a login.
   *
   * @param limit in milliseconds
   * @throws java.net.SocketTimeoutException if the server does not take it in time, or has too many
   *     waiting on its Unix socket
   */
  Socket connect(int limit) throws IOException {
    if (settings.address().useUnixSocket()) {
      return UnixSocket.connectedTo(socket());
    }
    Socket socket = new Socket();
    try {
      socket.connect(
          new InetSocketAddress(settings.address().localHost(), settings.address().port()), limit);
      return socket;
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  private Path socket() {
    return socketDirectory.get().resolve(".s.PGSQL." + settings.address().port());
  }

  /** Connection properties; a Unix socket does not support TLS. */
  Properties properties(ServerSettings.User user) {
    Optional<Path> socket =
        settings.address().useUnixSocket() ? Optional.of(socket()) : Optional.empty();
    Properties properties = Connections.properties(user);
    socket.ifPresent(file -> {
      Connections.TLS.forEach(properties::remove);
      properties.setProperty("sslmode", "disable");
      properties.setProperty("gssEncMode", "disable");
      properties.setProperty("socketFactory", UnixSocketFactory.class.getName());
      properties.setProperty("socketFactoryArg", file.toString());
    });
    return properties;
  }
}
