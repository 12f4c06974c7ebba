package dev.ordeal.live.sessions;

import dev.ordeal.live.network.ClientTls;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

/**
 * The opening bytes of PostgreSQL's protocol, HTTP, TLS and the PROXY protocol, for test
 * connections that need no whole client.
 */
public final class ProtocolGreetings {
  private static final int PROTOCOL_3 = 3 << 16;

  private ProtocolGreetings() {}

  /** PostgreSQL's startup message; the server answers with a request for authentication. */
  public static byte[] startup() {
    return startup(PROTOCOL_3);
  }

  /** The same for any version of the protocol; the server answers an unknown one with an error. */
  public static byte[] startup(int version) {
    byte[] pairs =
        "user\0ordeal\0database\0ordeal\0application_name\0ordeal probe\0\0"
            .getBytes(StandardCharsets.US_ASCII);
    return ByteBuffer.allocate(8 + pairs.length)
        .putInt(8 + pairs.length)
        .putInt(version)
        .put(pairs)
        .array();
  }

  public static byte[] httpGet(String path) {
    return ("GET " + path + " HTTP/1.0\r\nHost: ordeal\r\n\r\n")
        .getBytes(StandardCharsets.US_ASCII);
  }

  /** The ClientHello of TLS. */
  public static byte[] tlsHello() {
    SSLEngine engine = ClientTls.ANONYMOUS.context().createSSLEngine();
    engine.setUseClientMode(true);
    ByteBuffer hello = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
    try {
      engine.wrap(ByteBuffer.allocate(0), hello);
    } catch (SSLException e) {
      throw new IllegalStateException("this Java runtime does not support TLS", e);
    }
    return Arrays.copyOf(hello.array(), hello.position());
  }

  /** The header of the PROXY protocol for a client at {@code address}. */
  public static byte[] proxyHeader(String address) {
    return "PROXY TCP4 %1$s %1$s 1 1\r\n".formatted(address).getBytes(StandardCharsets.US_ASCII);
  }
}
