package dev.ordeal.live.audit;

import dev.ordeal.evidence.Admission;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Recorder;
import dev.ordeal.live.network.Endpoint;
import dev.ordeal.live.store.AccessDenied;
import dev.ordeal.names.NodeName;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Optional;
import javax.net.SocketFactory;
import javax.net.ssl.SSLException;

/**
 * Makes test connections and records their results.
 *
 * @param purpose see {@link Event.ConnectionTest}
 */
record ConnectionTester(Recorder recorder, String purpose) {
  static final Duration LIMIT = Duration.ofSeconds(5);

  /** Returns normally if the member has served the client. */
  interface Attempt {
    void run() throws IOException;
  }

  void mustPass(NodeName member, String description, Attempt attempt) {
    test(member, description, true, Optional.empty(), attempt);
  }

  void mustFail(NodeName member, String description, Attempt attempt) {
    test(member, description, false, Optional.empty(), attempt);
  }

  /** The connection of an address that has {@code limit} connections already. */
  void mustFailBeyond(NodeName member, int limit, Attempt attempt) {
    String description = "connection number %d of one address".formatted(limit + 1);
    test(member, description, false, Optional.of(limit), attempt);
  }

  private void test(
      NodeName member,
      String description,
      boolean legitimate,
      Optional<Integer> beyondLimit,
      Attempt attempt) {
    Admission result = Admission.ACCEPTED;
    String error = "";
    try {
      attempt.run();
    } catch (IOException e) {
      result = e instanceof AccessDenied ? Admission.REFUSED : Admission.UNKNOWN;
      error = String.valueOf(e.getMessage());
    }
    recorder.record(
        new Event.ConnectionTest(
            recorder.nowNs(),
            purpose,
            member.value(),
            description,
            legitimate,
            result,
            error,
            beyondLimit));
  }

  /**
   * Connects {@code socket}, sends {@code request} and waits for the first byte of an answer.
   *
   * @throws AccessDenied if the server took the connection, and ended it instead of answering
   */
  static void exchange(Socket socket, Endpoint server, byte[] request) throws IOException {
    socket.connect(server.socketAddress(), (int) LIMIT.toMillis());
    socket.setSoTimeout((int) LIMIT.toMillis());
    try {
      socket.getOutputStream().write(request);
      if (socket.getInputStream().read() < 0) {
        throw new AccessDenied("the connection was closed");
      }
    } catch (SSLException | SocketException e) {
      throw e.getCause() instanceof SocketTimeoutException
          ? e
          : new AccessDenied(String.valueOf(e.getMessage()));
    }
  }

  /** The same on a connection of its own. */
  static Attempt sending(SocketFactory sockets, Endpoint server, byte[] request) {
    return () -> {
      try (Socket socket = sockets.createSocket()) {
        exchange(socket, server, request);
      }
    };
  }
}
