package dev.ordeal.agent.rest;

import dev.ordeal.world.Moment;
import dev.ordeal.world.World;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A connection for one request. The body is read only on demand: the agent has little memory, and a
 * client that exhausts it takes the server down too. The JDK's HTTP server is not used for this
 * reason, and because it answers {@code //leader} itself.
 */
final class HttpConnection implements RestRequest.Body {

  private static final int INITIAL_HEAD = 1024;
  private static final int MAXIMUM_HEAD = 16 * 1024;
  private static final int CHUNK = 8 * 1024;

  private final Socket socket;
  private final World world;
  private final Duration timeout;
  private byte[] received = new byte[INITIAL_HEAD];
  private int filled;
  private int bodyStart;
  private OptionalLong length = OptionalLong.empty();
  private boolean expectsContinue;

  /**
   * @param timeout for the head, and again for the body; a slower client is disconnected
   */
  HttpConnection(Socket socket, World world, Duration timeout) {
    this.timeout = timeout;
    this.socket = socket;
    this.world = world;
  }

  /**
   * Reads up to the empty line; empty if it is not an HTTP request.
   *
   * @throws IOException when the client disconnects or takes too long
   */
  Optional<RequestHead> head() throws IOException {
    Moment end = world.monotonic().plus(timeout);
    while (!isHeadComplete()) {
      if (filled == MAXIMUM_HEAD) {
        return Optional.empty();
      }
      if (filled == received.length) {
        received = Arrays.copyOf(received, 2 * filled);
      }
      filled += receive(received, filled, received.length - filled, end);
    }
    Optional<RequestHead> head =
        RequestHead.parse(new String(received, 0, bodyStart, StandardCharsets.ISO_8859_1));
    length = head.map(RequestHead::length).orElse(OptionalLong.empty());
    expectsContinue =
        head.flatMap(each -> each.header("expect"))
            .filter(expectation -> expectation.equalsIgnoreCase("100-continue"))
            .isPresent();
    return head;
  }

  private boolean isHeadComplete() {
    int lineEnds = 0;
    for (int i = 0; i < filled; i++) {
      if (received[i] == '\n') {
        lineEnds++;
      } else if (received[i] != '\r') {
        lineEnds = 0;
      }
      if (lineEnds == 2) {
        bodyStart = i + 1;
        return true;
      }
    }
    return false;
  }

  @Override
  public OptionalLong length() {
    return length;
  }

  @Override
  public String text() {
    try {
      return body((int) length.orElse(0)).toString(StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private ByteArrayOutputStream body(int announced) throws IOException {
    if (expectsContinue) {
      socket.getOutputStream().write(ascii("HTTP/1.1 100 Continue\r\n\r\n"));
    }
    var body = new ByteArrayOutputStream();
    body.write(received, bodyStart, Math.min(announced, filled - bodyStart));
    Moment end = world.monotonic().plus(timeout);
    byte[] chunk = new byte[Math.min(CHUNK, announced - body.size())];
    while (body.size() < announced) {
      int wanted = Math.min(chunk.length, announced - body.size());
      body.write(chunk, 0, receive(chunk, 0, wanted, end));
    }
    return body;
  }

  private int receive(byte[] into, int from, int limit, Moment end) throws IOException {
    long remaining = end.since(world.monotonic()).toMillis();
    if (remaining <= 0) {
      throw new SocketTimeoutException("timed out while reading the request");
    }
    socket.setSoTimeout((int) remaining);
    int read = socket.getInputStream().read(into, from, limit);
    if (read < 0) {
      throw new EOFException("the client closed the connection before the end of the request");
    }
    return read;
  }

  /**
   * The bytes of a response.
   *
   * @param more headers of every response
   * @param statusOnly whether to omit the body
   */
  byte[] encoded(RestResponse response, Map<String, String> more, boolean statusOnly) {
    byte[] body =
        response.body().filter(text -> !statusOnly).orElse("").getBytes(StandardCharsets.UTF_8);
    var head = new StringBuilder("HTTP/1.1 ").append(response.status()).append("\r\n");
    var now = world.wallClock().atOffset(ZoneOffset.UTC);
    header(head, "Date", DateTimeFormatter.RFC_1123_DATE_TIME.format(now));
    more.forEach((name, value) -> header(head, name, value));
    response.headers().forEach((name, value) -> header(head, name, value));
    header(head, "Connection", "close");
    if (body.length > 0) {
      header(head, "Content-Type", response.contentType());
    }
    if (!statusOnly) {
      header(head, "Content-Length", Integer.toString(body.length));
    }
    var all = new ByteArrayOutputStream();
    all.writeBytes(ascii(head.append("\r\n").toString()));
    all.writeBytes(body);
    return all.toByteArray();
  }

  private static void header(StringBuilder head, String name, String value) {
    String oneLine = value.replace('\r', ' ').replace('\n', ' ');
    head.append(name).append(": ").append(oneLine).append("\r\n");
  }

  private static byte[] ascii(String text) {
    return text.getBytes(StandardCharsets.ISO_8859_1);
  }
}
