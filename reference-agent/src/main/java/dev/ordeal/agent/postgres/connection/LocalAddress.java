package dev.ordeal.agent.postgres.connection;

import dev.ordeal.agent.postgres.process.ServerSettings;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Address of the local server: TCP, or a Unix socket with {@code use_unix_socket}. */
public final class LocalAddress {
  private final ServerSettings settings;
  private final Supplier<Path> socketDirectory;
  private final Supplier<Optional<String>> reportedDirectory;
  private final boolean isSocket;

  /**
   * Both suppliers are read for every connection, since a restart may change them.
   *
   * @param socketDirectory for {@code use_unix_socket}
   * @param reportedDirectory of the first socket, as in {@code postmaster.pid}
   */
  public LocalAddress(
      ServerSettings settings,
      Supplier<Path> socketDirectory,
      Supplier<Optional<String>> reportedDirectory) {
    this(settings, socketDirectory, reportedDirectory, settings.address().useUnixSocket());
  }

  private LocalAddress(
      ServerSettings settings,
      Supplier<Path> socketDirectory,
      Supplier<Optional<String>> reportedDirectory,
      boolean isSocket) {
    this.settings = settings;
    this.socketDirectory = socketDirectory;
    this.reportedDirectory = reportedDirectory;
    this.isSocket = isSocket;
  }

  /**
   * The server's own Unix socket, if it has one that is a file, and its TCP address. The postmaster
   * takes connections from them in turn, so a queue at one does not delay the other.
   */
  List<LocalAddress> listeners() {
    Stream<LocalAddress> socket =
        reportedDirectory.get().stream()
            .filter(folder -> !folder.isEmpty() && !folder.startsWith("@"))
            .map(settings.dataDirectory()::resolve)
            .map(folder -> new LocalAddress(settings, () -> folder, reportedDirectory, true));
    var tcp = new LocalAddress(settings, socketDirectory, reportedDirectory, false);
    return Stream.concat(socket, Stream.of(tcp)).toList();
  }

  /** The server's own Unix socket, if this is its TCP address. */
  Optional<LocalAddress> socketInstead() {
    return listeners().stream().filter(other -> other.isSocket && !isSocket).findFirst();
  }

  /** Host for libpq: a name, or the folder of the socket. */
  public String host() {
    return isSocket ? socketDirectory.get().toString() : settings.address().localHost();
  }

  /** URL for the JDBC driver, which ignores the host if a socket is used. */
  String url(String database) {
    String host = isSocket ? "localhost" : settings.address().localHost();
    return Connections.url(List.of(host), settings.address().port(), database);
  }

  /**
   * A connection without a login.
   *
   * @param limit in milliseconds
   * @throws java.net.SocketTimeoutException if the server does not take it in time, or has too many
   *     waiting on its Unix socket
   */
  Socket connect(int limit) throws IOException {
    if (isSocket) {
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
    Optional<Path> socket = isSocket ? Optional.of(socket()) : Optional.empty();
    Properties properties = Connections.properties(user);
    socket.ifPresent(file -> {
      properties.remove("sslNegotiation");
      properties.remove("channelBinding");
      properties.setProperty("sslmode", "disable");
      properties.setProperty("socketFactory", UnixSocketFactory.class.getName());
      properties.setProperty("socketFactoryArg", file.toString());
    });
    return properties;
  }
}
