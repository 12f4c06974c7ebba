package dev.ordeal.live.zookeeper;

import dev.ordeal.live.network.Credentials;
import dev.ordeal.live.network.Endpoint;
import dev.ordeal.live.store.AccessDenied;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import javax.net.ssl.SSLSocketFactory;
import org.apache.jute.BinaryInputArchive;
import org.apache.jute.BinaryOutputArchive;
import org.apache.jute.InputArchive;
import org.apache.jute.Record;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.proto.AuthPacket;
import org.apache.zookeeper.proto.ConnectRequest;
import org.apache.zookeeper.proto.ReplyHeader;
import org.apache.zookeeper.proto.RequestHeader;

/**
 * One connection to a ZooKeeper server, for one thread at a time. ZooKeeper's own client cannot
 * serve a sensor: it reports a refusal and silence alike, pauses for up to two seconds before it
 * reconnects, and hides the zxid of a reply.
 */
final class ZooKeeperConnection implements AutoCloseable {
  private static final int SESSION_TIMEOUT_MILLIS = 30_000;
  private static final int PASSWORD_LENGTH = 16;
  private static final int NOTIFICATION_XID = -1;
  private static final int AUTHENTICATION_XID = -4;

  /** A server derives the password of a session from its ID and this constant. */
  private static final long PASSWORD_SEED = 0xB3415C00L;

  /** Above the server's default limit of 1 MiB for a node. */
  private static final int MAX_PACKET = 4 << 20;

  private final Socket socket;
  private final DataInputStream in;
  private long deadline;
  private int lastXid;
  private boolean notified;

  /**
   * @param zxid of the last transaction that the server had applied
   */
  record Reply(Code code, long zxid, InputArchive body) {
    /** Fails unless the request succeeded. */
    Reply require() throws IOException {
      if (code == Code.NOAUTH) {
        throw new AccessDenied("ZooKeeper rejected the request: " + code);
      }
      if (code != Code.OK) {
        throw new IOException("ZooKeeper rejected the request: " + code);
      }
      return this;
    }

    <T extends Record> T into(T response) throws IOException {
      response.deserialize(require().body, "response");
      return response;
    }
  }

  private ZooKeeperConnection(Socket socket, long deadline) throws IOException {
    this.socket = socket;
    this.in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
    this.deadline = deadline;
  }

  /**
   * @param limit for connecting and for all requests until {@link #limitTo}
   */
  static ZooKeeperConnection open(Endpoint server, Optional<SSLSocketFactory> tls, Duration limit)
      throws IOException {
    long deadline = System.nanoTime() + limit.toNanos();
    Socket socket = new Socket(Proxy.NO_PROXY);
    try {
      socket.setTcpNoDelay(true);
      socket.connect(server.socketAddress(), millisUntil(deadline));
      return new ZooKeeperConnection(
          tls.isPresent()
              ? tls.get().createSocket(socket, server.address(), server.port(), true)
              : socket,
          deadline);
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  /** Sets the time in which the following requests must all be answered. */
  void limitTo(Duration limit) {
    deadline = System.nanoTime() + limit.toNanos();
  }

  /** Sends a four-letter command, after which the server closes the connection. */
  String command(String word) throws IOException {
    socket.setSoTimeout(millisUntil(deadline));
    socket.getOutputStream().write(word.getBytes(StandardCharsets.US_ASCII));
    return new String(in.readNBytes(MAX_PACKET), StandardCharsets.UTF_8);
  }

  /** Starts a session. A server without a quorum closes the connection instead. */
  void startSession(Optional<Credentials> digest) throws IOException {
    send(new ConnectRequest(0, 0, SESSION_TIMEOUT_MILLIS, 0, new byte[PASSWORD_LENGTH], false));
    receive();
    if (digest.isPresent()) {
      String login = digest.get().user() + ":" + digest.get().password();
      send(
          new RequestHeader(AUTHENTICATION_XID, OpCode.auth),
          new AuthPacket(0, "digest", login.getBytes(StandardCharsets.UTF_8)));
      reply().require();
    }
  }

  /**
   * Ends the session of an agent, with the effect of the operation {@code terminateSession} of JMX,
   * which images do not enable. Only a client of a session can close it, so this resumes it first.
   */
  void endSession(long session) throws IOException {
    byte[] password = new byte[PASSWORD_LENGTH];
    new Random(session ^ PASSWORD_SEED).nextBytes(password);
    send(new ConnectRequest(0, 0, SESSION_TIMEOUT_MILLIS, session, password, false));
    InputArchive response = receive();
    response.readInt("protocolVersion");
    if (response.readInt("timeOut") <= 0) {
      throw new IOException("ZooKeeper does not know session 0x" + Long.toHexString(session));
    }
    send(new RequestHeader(++lastXid, OpCode.closeSession));
    reply().require();
  }

  /**
   * @param operation one of {@link OpCode}
   */
  Reply call(int operation, Record request) throws IOException {
    send(new RequestHeader(++lastXid, operation), request);
    return reply();
  }

  private Reply reply() throws IOException {
    while (true) {
      InputArchive packet = receive();
      var header = new ReplyHeader();
      header.deserialize(packet, "header");
      if (header.getXid() != NOTIFICATION_XID) {
        return new Reply(code(header.getErr()), header.getZxid(), packet);
      }
      notified = true;
    }
  }

  static Code code(int number) throws IOException {
    try {
      return Code.get(number);
    } catch (IllegalArgumentException e) {
      throw new IOException("ZooKeeper rejected the request with error " + number, e);
    }
  }

  /** Returns when a watch has fired since the last call, or after {@code limit}. */
  void awaitNotification(Duration limit) throws IOException {
    if (!notified) {
      socket.setSoTimeout((int) limit.toMillis());
      try {
        // Only a notification arrives unrequested. Waiting for its first byte leaves no half
        // packet.
        in.mark(1);
        if (in.read() < 0) {
          throw new EOFException("ZooKeeper closed the connection");
        }
        in.reset();
      } catch (SocketTimeoutException e) {
        return;
      }
      limitTo(limit);
      receive();
    }
    notified = false;
  }

  private void send(Record... records) throws IOException {
    var packet = new ByteArrayOutputStream();
    BinaryOutputArchive archive = BinaryOutputArchive.getArchive(packet);
    archive.writeInt(0, "length");
    for (Record record : records) {
      record.serialize(archive, "request");
    }
    byte[] bytes = packet.toByteArray();
    ByteBuffer.wrap(bytes).putInt(bytes.length - Integer.BYTES);
    // The first write includes the TLS handshake, which reads.
    socket.setSoTimeout(millisUntil(deadline));
    socket.getOutputStream().write(bytes);
  }

  private InputArchive receive() throws IOException {
    socket.setSoTimeout(millisUntil(deadline));
    int length = in.readInt();
    if (length < 0 || length > MAX_PACKET) {
      throw new IOException("the server does not use ZooKeeper's protocol");
    }
    byte[] packet = new byte[length];
    in.readFully(packet);
    return BinaryInputArchive.getArchive(new ByteArrayInputStream(packet));
  }

  private static int millisUntil(long deadline) throws SocketTimeoutException {
    long millis = Duration.ofNanos(deadline - System.nanoTime()).toMillis();
    if (millis <= 0) {
      throw new SocketTimeoutException("timed out waiting for ZooKeeper");
    }
    return Math.toIntExact(millis);
  }

  /** The session, which owns no node, is left to expire. */
  @Override
  public void close() {
    try {
      socket.close();
    } catch (IOException e) {
      // The connection is unusable either way.
    }
  }
}
