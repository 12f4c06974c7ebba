package dev.ordeal.agent.rest;

import dev.ordeal.agent.cycle.Dcs;
import dev.ordeal.agent.cycle.MemberIdentity;
import dev.ordeal.agent.cycle.Requests;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.Task;
import dev.ordeal.world.TaskGroup;
import dev.ordeal.world.World;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the REST API on its port: one request per connection, each in its own task, so that a long
 * restart delays no health check.
 */
public final class RestServer {
  private static final Logger LOG = LoggerFactory.getLogger(RestServer.class);

  private static final int BACKLOG = 128;

  /** So many bytes fit into the smallest send buffer of Linux. Health checks are shorter. */
  private static final int NEVER_BLOCKS = 2048;

  private static final Duration PAUSE_AFTER_FAILURE = Duration.ofMillis(100);
  private static final Duration LONGEST_CLOSE = Duration.ofSeconds(5);

  private final MemberIdentity identity;
  private final Requests requests;
  private final Dcs dcs;
  private final World world;
  private volatile RestSettings settings;
  private volatile RestApi api;
  private volatile Optional<ServerTls> tls = Optional.empty();
  private @Nullable Listener listener;

  /**
   * An open port.
   *
   * @param accepting accepts connections, each for a task of {@code tasks}
   */
  private record Listener(ServerSocket socket, Task accepting, TaskGroup tasks) {}

  public RestServer(
      RestSettings settings, MemberIdentity identity, Requests requests, Dcs dcs, World world) {
    this.settings = settings;
    this.identity = identity;
    this.requests = requests;
    this.dcs = dcs;
    this.world = world;
    this.api = new RestApi(settings, identity, requests, dcs, world);
  }

  /**
   * Starts to listen.
   *
   * @throws IOException when the address cannot be bound or a certificate file cannot be read
   */
  public synchronized void start() throws IOException {
    InetSocketAddress address = listenAddress(settings);
    tls = readTls(settings);
    var socket = new ServerSocket();
    try {
      socket.bind(address, BACKLOG);
    } catch (IOException e) {
      socket.close();
      throw e;
    }
    TaskGroup group = world.group("rest");
    Task accepting = group.spawn("listen", () -> accept(socket, group));
    listener = new Listener(socket, accepting, group);
  }

  private static Optional<ServerTls> readTls(RestSettings settings) throws IOException {
    return settings.tls().isPresent()
        ? Optional.of(ServerTls.of(settings.tls().get()))
        : Optional.empty();
  }

  /** Stops listening and aborts running requests. The port is free afterwards. */
  public synchronized void stop() {
    Listener open = listener;
    if (open == null) {
      return;
    }
    listener = null;
    try {
      open.socket().close();
      // The JDK leaves the port open until the thread that accepts connections has noticed.
      if (!open.accepting().join(LONGEST_CLOSE)) {
        LOG.warn(
            "the REST API port is still open {} s after it was closed", LONGEST_CLOSE.toSeconds());
      }
    } catch (IOException e) {
      LOG.debug("could not close the REST API port: {}", e.getMessage());
    } finally {
      open.tasks().kill();
    }
  }

  /**
   * Applies new settings and reads the certificate files again. Connections are interrupted only
   * when the address changes or TLS is switched on or off; after an error the old settings stay in
   * effect.
   *
   * @throws IOException as {@link #start}
   */
  public synchronized void reload(RestSettings changed) throws IOException {
    boolean sameListener =
        changed.listenHost().equals(settings.listenHost())
            && changed.listenPort() == settings.listenPort()
            && changed.tls().isPresent() == settings.tls().isPresent();
    if (sameListener) {
      tls = readTls(changed);
      use(changed);
      return;
    }
    RestSettings before = settings;
    stop();
    use(changed);
    try {
      start();
    } catch (IOException e) {
      use(before);
      start();
      throw e;
    }
  }

  private void use(RestSettings changed) {
    settings = changed;
    api = new RestApi(changed, identity, requests, dcs, world);
  }

  /** The address it listens on. */
  public synchronized InetSocketAddress address() {
    if (listener == null) {
      throw new IllegalStateException("the REST API has not been started");
    }
    return (InetSocketAddress) listener.socket().getLocalSocketAddress();
  }

  private static InetSocketAddress listenAddress(RestSettings settings) throws IOException {
    String host = settings.listenHost();
    if (host.isEmpty() || host.equals("*")) {
      return new InetSocketAddress(settings.listenPort());
    }
    var address = new InetSocketAddress(host, settings.listenPort());
    if (address.isUnresolved()) {
      throw new IOException("could not resolve host '" + host + "'; check restapi.listen");
    }
    return address;
  }

  private void accept(ServerSocket socket, TaskGroup group) {
    while (!socket.isClosed()) {
      try {
        Socket caller = socket.accept();
        try {
          group.spawn("request", () -> serve(caller, group));
        } catch (IllegalStateException stopped) {
          caller.close();
        }
      } catch (IOException e) {
        if (!socket.isClosed()) {
          LOG.warn("could not accept a REST API connection: {}", e.getMessage());
          world.sleep(PAUSE_AFTER_FAILURE);
        }
      }
    }
  }

  private void serve(Socket caller, TaskGroup group) {
    Optional<ServerTls> encryption = tls;
    try (caller;
        Socket socket = encryption.isPresent() ? encryption.get().over(caller) : caller) {
      socket.setTcpNoDelay(true);
      RestSettings.Timeouts timeouts = settings.timeouts();
      if (socket instanceof SSLSocket secure) {
        secure.setSoTimeout(Math.toIntExact(timeouts.handshake().toMillis()));
        secure.startHandshake();
      }
      var connection = new HttpConnection(socket, world, timeouts.request());
      Optional<RequestHead> head = connection.head();
      RestResponse response =
          head.isPresent()
              ? answer(head.get(), connection, socket)
              : RestResponse.error(400).written();
      if (!group.isKilled()) {
        byte[] bytes =
            connection.encoded(
                response,
                settings.headers(identity.version()),
                head.filter(each -> each.method().equals("HEAD")).isPresent());
        Mailbox<Boolean> sent = world.mailbox();
        if (encryption.isPresent() || bytes.length > NEVER_BLOCKS) {
          group.spawn("limit a response", () -> closeUnless(sent, caller, timeouts.request()));
        }
        try {
          socket.getOutputStream().write(bytes);
        } finally {
          sent.put(true);
        }
      }
    } catch (IllegalStateException e) {
      // No task can be started once the listener has stopped.
      if (!group.isKilled()) {
        throw e;
      }
    } catch (IOException e) {
      LOG.debug("a REST API client disconnected: {}", e.getMessage());
    }
  }

  /** A socket has no timeout for writes, which block while the client does not read. */
  private static void closeUnless(Mailbox<Boolean> sent, Socket caller, Duration limit) {
    try {
      if (sent.take(limit).isEmpty()) {
        caller.close();
      }
    } catch (IOException e) {
      LOG.debug("could not close a REST API connection: {}", e.getMessage());
    }
  }

  private RestResponse answer(RequestHead head, RestRequest.Body body, Socket socket)
      throws IOException {
    try {
      return api.handle(request(head, body, socket)).written();
    } catch (UncheckedIOException e) {
      throw e.getCause();
    } catch (RuntimeException e) {
      LOG.error("{} {} failed", head.method(), head.target(), e);
      return RestResponse.error(500).written();
    }
  }

  private static RestRequest request(RequestHead head, RestRequest.Body body, Socket socket) {
    return new RestRequest(
        head.method(),
        RestRequest.pathOf(head.target()),
        RestRequest.queryOf(head.target()),
        body,
        head.header("authorization"),
        socket.getInetAddress(),
        ServerTls.hasCertificate(socket),
        HealthCheckWait.of(
            head.header(HealthCheckWait.STATE).orElse(null),
            head.header(HealthCheckWait.HEADER).orElse(null)));
  }
}
