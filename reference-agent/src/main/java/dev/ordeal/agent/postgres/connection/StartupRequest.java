package dev.ordeal.agent.postgres.connection;

import dev.ordeal.world.Moment;
import dev.ordeal.world.World;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;

/**
 * A new connection that ends before the login, so it takes none of {@code max_connections} and
 * costs the server one short-lived process. Any response counts as an answer, such as that it has
 * too many clients or is starting; so is a refused or closed connection.
 */
public record StartupRequest(World world, LocalAddress address) {
  /** While the queue of a Unix socket is full. */
  private static final Duration RETRY_INTERVAL = Duration.ofMillis(100);

  /**
   * Requests GSSAPI encryption. If the client leaves after the answer, the server logs nothing,
   * unlike after a request for TLS.
   */
  private static final byte[] REQUEST = {0, 0, 0, 8, 0x04, (byte) 0xd2, 0x16, 0x30};

  /** Whether the server answers within {@code limit}. */
  public boolean isAnswered(Duration limit) {
    Moment end = world.monotonic().plus(limit);
    while (world.monotonic().isBefore(end)) {
      try (Socket socket = address.connect(millisecondsUntil(end))) {
        socket.setSoTimeout(millisecondsUntil(end));
        socket.getOutputStream().write(REQUEST);
        socket.getInputStream().read();
        return true;
      } catch (SocketTimeoutException e) {
        world.sleep(RETRY_INTERVAL);
      } catch (IOException e) {
        return true;
      }
    }
    return false;
  }

  /** At least 1, since 0 would mean no limit. */
  private int millisecondsUntil(Moment end) {
    return (int) Math.max(1, end.since(world.monotonic()).toMillis());
  }
}
