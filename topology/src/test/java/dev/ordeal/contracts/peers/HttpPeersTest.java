package dev.ordeal.contracts.peers;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.ordeal.agent.cycle.Peers;
import dev.ordeal.agent.peers.HttpPeerCalls;
import dev.ordeal.agent.peers.RestPeers;
import dev.ordeal.world.RealWorld;
import dev.ordeal.world.TaskGroup;
import dev.ordeal.world.World;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import javax.net.ssl.SSLContext;

/** Runs the contract over HTTP on this machine. */
final class HttpPeersTest implements PeersContract {
  private static final World WORLD = RealWorld.of(1);

  @Override
  public void at(TestBody body) {
    TaskGroup tasks = WORLD.group("agent");
    try (HttpPeer two = new HttpPeer("two");
        HttpPeer three = new HttpPeer("three");
        HttpPeer four = new HttpPeer("four")) {
      Peers peers =
          new RestPeers(
              WORLD, tasks, new HttpPeerCalls(Optional.empty(), HttpPeersTest::noTls), "test");
      body.run(new HttpPlace(peers, List.of(two, three, four)));
    } catch (RuntimeException e) {
      throw e;
    } catch (IOException e) {
      throw new AssertionError(e);
    } catch (Exception e) {
      throw new AssertionError(e);
    } finally {
      tasks.kill();
    }
  }

  private static SSLContext noTls() {
    throw new AssertionError("asked for where plain HTTP is spoken");
  }

  private record HttpPlace(Peers peers, List<Peer> others) implements Place {
    HttpPlace {
      others = List.copyOf(others);
    }

    @Override
    public World world() {
      return WORLD;
    }
  }

  /** An HTTP server with configurable answers. */
  private static final class HttpPeer implements Peer, AutoCloseable {
    private final String name;
    private final HttpServer server;
    private final CountDownLatch end = new CountDownLatch(1);
    private volatile int status = 503;
    private volatile String body = "{}";
    private volatile String lastRequest = "";
    private volatile boolean frozen;

    HttpPeer(String name) throws IOException {
      this.name = name;
      this.server =
          HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
      server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
      server.createContext("/", this::handle);
      server.start();
    }

    private void handle(HttpExchange exchange) throws IOException {
      try (exchange) {
        String requestBody =
            new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        lastRequest =
            exchange.getRequestMethod() + " " + exchange.getRequestURI() + " " + requestBody;
        if (frozen) {
          end.await();
        }
        byte[] answer = body.getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(status, answer.length == 0 ? -1 : answer.length);
        exchange.getResponseBody().write(answer);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }

    @Override
    public String name() {
      return name;
    }

    @Override
    public String address() {
      return "http://127.0.0.1:" + server.getAddress().getPort() + "/patroni";
    }

    @Override
    public void respondWith(int newStatus, String newBody) {
      status = newStatus;
      body = newBody;
    }

    @Override
    public String lastRequest() {
      return lastRequest;
    }

    @Override
    public void freeze() {
      frozen = true;
    }

    @Override
    public void kill() {
      end.countDown();
      server.stop(0);
    }

    @Override
    public void close() {
      kill();
    }
  }
}
