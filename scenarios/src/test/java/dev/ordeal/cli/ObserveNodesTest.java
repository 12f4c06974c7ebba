package dev.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which lists of nodes {@code observe} accepts. */
class ObserveNodesTest {
  @TempDir private Path folder;

  @Test
  void a_single_node_gets_as_far_as_the_connection() throws IOException {
    try (var server = new ServerSocket(0, 9, InetAddress.getLoopbackAddress())) {
      Thread.ofVirtual().start(() -> hangUp(server));
      String address = "127.0.0.1:" + server.getLocalPort();

      var called =
          Called.with(
              "observe", "postgresql://app@" + address, "--node=" + address, "--runs=" + folder);

      assertThat(called.error()).contains("could not connect to");
    }
  }

  private static void hangUp(ServerSocket server) {
    try {
      while (true) {
        server.accept().close();
      }
    } catch (IOException closed) {
      // The test has ended.
    }
  }
}
