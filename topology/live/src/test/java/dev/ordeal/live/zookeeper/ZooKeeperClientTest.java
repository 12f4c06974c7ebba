package dev.ordeal.live.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchIOException;

import dev.ordeal.evidence.Reach;
import dev.ordeal.live.network.Endpoint;
import dev.ordeal.live.probes.StoreProbes.Fsyncs;
import dev.ordeal.live.store.MemberClient.Role;
import dev.ordeal.live.store.Metrics;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** What needs a real server is in {@code StoreFaultsIT}. */
class ZooKeeperClientTest {
  @Test
  void the_role_and_the_epoch_are_read_from_srvr() {
    assertThat(ZooKeeperClient.roleIn(srvr("0x30000001a", "leader"))).contains(new Role(true, 3));
    assertThat(ZooKeeperClient.roleIn(srvr("0x200000000", "follower")))
        .contains(new Role(false, 2));
    assertThat(ZooKeeperClient.roleIn(srvr("0x5", "standalone"))).contains(new Role(true, 0));
  }

  @Test
  void a_server_without_a_quorum_has_no_role() {
    assertThat(
            ZooKeeperClient.roleIn("This ZooKeeper instance is not currently serving requests\n"))
        .isEmpty();
    assertThat(ZooKeeperClient.roleIn(srvr("0x200000000", "read-only"))).isEmpty();
  }

  @Test
  void fsync_times_are_read_from_mntr() throws IOException {
    var mntr =
        new Metrics("zk_server_state\tleader\nzk_cnt_fsynctime\t4\nzk_sum_fsynctime\t2500\n");
    assertThat(LiveZooKeeper.fsyncsIn(mntr)).isEqualTo(new Fsyncs(2.5, 4));
  }

  @Test
  void a_server_that_does_not_answer_is_silent() throws IOException {
    try (ServerSocket server = listening()) {
      assertThat(reachOfWrite(server, Duration.ofMillis(50))).isEqualTo(Reach.SILENT);
    }
  }

  @Test
  void a_server_that_closes_the_connection_refuses() throws IOException {
    assertThat(reachOfServerThatSends("")).isEqualTo(Reach.REFUSED);
  }

  @Test
  void another_protocol_is_a_failure() throws IOException {
    assertThat(reachOfServerThatSends("HTTP/1.1 400 Bad Request\r\n")).isEqualTo(Reach.FAILED);
  }

  private static Reach reachOfServerThatSends(String response) throws IOException {
    try (ServerSocket server = listening()) {
      Thread.startVirtualThread(() -> {
        try (Socket client = server.accept()) {
          client.getOutputStream().write(response.getBytes(StandardCharsets.US_ASCII));
          client.shutdownOutput();
          client.getInputStream().readAllBytes();
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
      });
      return reachOfWrite(server, Duration.ofSeconds(30));
    }
  }

  private static Reach reachOfWrite(ServerSocket server, Duration limit) {
    var endpoint = new Endpoint(server.getInetAddress().getHostAddress(), server.getLocalPort());
    try (var client = new ZooKeeperClient(endpoint)) {
      return client.reach(catchIOException(() -> client.put("/key", "value", limit)));
    }
  }

  private static ServerSocket listening() throws IOException {
    return new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
  }

  private static String srvr(String zxid, String mode) {
    return "Connections: 1\nOutstanding: 0\nZxid: %s\nMode: %s\nNode count: 5\n"
        .formatted(zxid, mode);
  }
}
