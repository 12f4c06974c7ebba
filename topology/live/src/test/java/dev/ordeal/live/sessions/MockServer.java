package dev.ordeal.live.sessions;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.live.network.Endpoint;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** Enough of PostgreSQL's protocol on loopback for the driver and the workload's statements. */
public final class MockServer implements AutoCloseable {
  private static final int TEXT_TYPE = 25;
  private static final int SSL_REQUEST = 80_877_103;

  private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final List<Socket> connections = new CopyOnWriteArrayList<>();

  /** The startup parameters of each login. */
  public final List<Map<String, String>> logins = new CopyOnWriteArrayList<>();

  final List<Parsed> statements = new CopyOnWriteArrayList<>();

  /** A function that the user may not call. */
  public volatile @Nullable String revoked;

  volatile boolean primary;
  volatile boolean silent;
  public volatile boolean refusesLogins;
  volatile Duration loginTime = Duration.ZERO;
  volatile @Nullable String address;
  volatile long startTime;

  /** A statement; {@code name} is empty unless it is prepared for the session. */
  record Parsed(String name, String text) {}

  public MockServer() throws IOException {
    Thread.ofVirtual().start(this::accept);
  }

  public Endpoint endpoint() {
    return new Endpoint(listener.getInetAddress().getHostAddress(), listener.getLocalPort());
  }

  private void accept() {
    try {
      while (true) {
        Socket socket = listener.accept();
        connections.add(socket);
        if (!silent) {
          Thread.ofVirtual().start(() -> serve(socket));
        }
      }
    } catch (IOException e) {
      // The server was closed.
    }
  }

  private void serve(Socket socket) {
    try (socket) {
      socket.setTcpNoDelay(true);
      var in = new DataInputStream(socket.getInputStream());
      OutputStream out = socket.getOutputStream();
      byte[] startup = in.readNBytes(in.readInt() - 4);
      if (ByteBuffer.wrap(startup).getInt() == SSL_REQUEST) {
        out.write('N');
        startup = in.readNBytes(in.readInt() - 4);
      }
      logIn(startup, out);
      String text = "";
      while (true) {
        int type = in.readByte();
        String[] words = new String(in.readNBytes(in.readInt() - 4), UTF_8).split("\0", -1);
        switch (type) {
          case 'P' -> {
            text = words[1];
            statements.add(new Parsed(words[0], text));
            send(out, '1', "");
          }
          case 'B' -> send(out, '2', "");
          case 'D' -> describe(out, row(text));
          case 'E' -> {
            if (revoked != null && text.contains(revoked)) {
              send(out, 'E', "SERROR\0C42501\0Mpermission denied\0\0");
            } else {
              answer(out, row(text));
            }
          }
          case 'Q' -> {
            describe(out, row(words[0]));
            answer(out, row(words[0]));
            send(out, 'Z', "I");
          }
          case 'S' -> send(out, 'Z', "I");
          default -> {
            return;
          }
        }
      }
    } catch (IOException | InterruptedException e) {
      // The client is gone.
    }
  }

  private void logIn(byte[] startup, OutputStream out) throws IOException, InterruptedException {
    String[] words = new String(startup, 4, startup.length - 4, UTF_8).split("\0", -1);
    Map<String, String> parameters = new TreeMap<>();
    for (int i = 0; !words[i].isEmpty(); i += 2) {
      parameters.put(words[i], words[i + 1]);
    }
    logins.add(parameters);
    Thread.sleep(loginTime);
    if (refusesLogins) {
      send(out, 'E', "SFATAL\0C28P01\0Mwrong password\0\0");
      return;
    }
    send(out, 'R', "\0\0\0\0");
    send(out, 'S', "server_version\0" + "17.0\0");
    send(out, 'S', "application_name\0ordeal\0");
    send(out, 'Z', "I");
  }

  private List<@Nullable String> row(String statement) {
    if (statement.contains("pg_control_system")) {
      return List.of("1");
    }
    if (statement.equals("select current_database()")) {
      return List.of("shop");
    }
    if (statement.startsWith("show")) {
      return List.of(primary ? "off" : "on");
    }
    if (statement.equals("select " + Sql.START_TIME)) {
      return List.of(String.valueOf(startTime));
    }
    return Arrays.asList(address, String.valueOf(startTime), "1", "0");
  }

  private static void describe(OutputStream out, List<@Nullable String> row) throws IOException {
    ByteBuffer body = ByteBuffer.allocate(256).putShort((short) row.size());
    for (int i = 0; i < row.size(); i++) {
      body.put("c\0".getBytes(UTF_8)).putInt(0).putShort((short) 0).putInt(TEXT_TYPE);
      body.putShort((short) -1).putInt(-1).putShort((short) 0);
    }
    send(out, 'T', body);
  }

  private static void answer(OutputStream out, List<@Nullable String> row) throws IOException {
    ByteBuffer body = ByteBuffer.allocate(256).putShort((short) row.size());
    for (String value : row) {
      if (value == null) {
        body.putInt(-1);
      } else {
        body.putInt(value.length()).put(value.getBytes(UTF_8));
      }
    }
    send(out, 'D', body);
    send(out, 'C', "SELECT 1\0");
  }

  private static void send(OutputStream out, char type, String body) throws IOException {
    send(out, type, ByteBuffer.allocate(256).put(body.getBytes(UTF_8)));
  }

  private static void send(OutputStream out, char type, ByteBuffer body) throws IOException {
    int length = body.flip().remaining();
    out.write(
        ByteBuffer.allocate(5 + length).put((byte) type).putInt(4 + length).put(body).array());
  }

  @Override
  public void close() throws IOException {
    listener.close();
    for (Socket connection : connections) {
      connection.close();
    }
  }
}
