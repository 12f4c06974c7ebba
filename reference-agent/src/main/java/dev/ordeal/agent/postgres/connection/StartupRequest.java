package dev.ordeal.agent.postgres.connection;

import dev.ordeal.world.Moment;
import dev.ordeal.world.World;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;

/**
 * A new connection that ends before the login, so it takes none of {@code max_connections} and
 * costs the server one short-lived process. Any response counts as an answer, such as that it has
 * too many clients or is starting; so does a closed connection.
 */
public record StartupRequest(World world, LocalAddress address) {
  /** While the queue of a Unix socket is full. */
  private static final Duration RETRY_INTERVAL = Duration.ofMillis(100);

  /**
   * Requests GSSAPI encryption. If the client leaves after the answer, the server logs nothing,
   * unlike after a request for TLS.
   */
  private static final byte[] REQUEST = {0, 0, 0, 8, 0x04, (byte) 0xd2, 0x16, 0x30};

  private enum Outcome {
    ANSWERED,
    UNREACHABLE,
    SILENT
  }

  /**
   * Whether the server answers at one of its listeners, which share {@code limit}, or refuses the
   * connection at all of them.
   */
  public boolean isAnswered(Duration limit) {
    List<LocalAddress> listeners = address.listeners();
    Moment end = world.monotonic().plus(limit);
    boolean silent = false;
    for (int i = 0; i < listeners.size(); i++) {
      Duration share = end.since(world.monotonic()).dividedBy(listeners.size() - i);
      Outcome outcome = ask(listeners.get(i), world.monotonic().plus(share));
      if (outcome == Outcome.ANSWERED) {
        return true;
      }
      silent |= outcome == Outcome.SILENT;
    }
    return !silent;
  }

  private Outcome ask(LocalAddress listener, Moment end) {
    while (world.monotonic().isBefore(end)) {
      boolean connected = false;
      try (Socket socket = listener.connect(millisecondsUntil(end))) {
        connected = true;
        socket.setSoTimeout(millisecondsUntil(end));
        socket.getOutputStream().write(REQUEST);
        socket.getInputStream().read();
        return Outcome.ANSWERED;
      } catch (SocketTimeoutException e) {
        world.sleep(RETRY_INTERVAL);
      } catch (IOException e) {
        return connected ? Outcome.ANSWERED : Outcome.UNREACHABLE;
      }
    }
    return Outcome.SILENT;
  }

  /** At least 1, since 0 would mean no limit. */
  private int millisecondsUntil(Moment end) {
    return (int) Math.max(1, end.since(world.monotonic()).toMillis());
  }
}
