package dev.ordeal.live.probes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.environment.ServicePorts;
import dev.ordeal.evidence.Reach;
import dev.ordeal.live.network.Endpoint;
import dev.ordeal.live.sessions.JdbcConnector.Login;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class KeptConnectionTest {
  /** No server of this machine is likely to listen here. */
  private static final String ADDRESS = "127.0.53.17";

  /** Long enough for the driver to be loaded and to reach the server, on a busy machine too. */
  private static final Duration LIMIT = Duration.ofSeconds(5);

  private static final Duration LONG_LIMIT = Duration.ofSeconds(30);

  private static final Login LOGIN = new Login("postgres", "probe", "of this test alone");

  @Test
  void a_login_that_hangs_is_aborted_and_tried_again() throws IOException {
    try (ServerSocket silent =
            new ServerSocket(ServicePorts.POSTGRESQL, 50, InetAddress.getByName(ADDRESS));
        KeptConnection kept =
            new KeptConnection(new Endpoint(ADDRESS, ServicePorts.POSTGRESQL), LOGIN, LIMIT)) {
      silent.setSoTimeout((int) LONG_LIMIT.toMillis());
      assertIsSilent(kept, Duration.ofMillis(10));
      try (Socket first = silent.accept()) {
        // The first login was not answered, and the next query does not wait for it.
        assertIsSilent(kept, LONG_LIMIT);
        try (Socket second = silent.accept()) {
          assertThat(second.getRemoteSocketAddress()).isNotEqualTo(first.getRemoteSocketAddress());
        }
      }
    }
  }

  @Test
  void a_dedicated_login_needs_no_carrier_thread_and_ends_if_it_hangs() throws IOException {
    var isBusy = new AtomicBoolean(true);
    Runnable spin =
        () -> {
          while (isBusy.get()) {
            Thread.onSpinWait();
          }
        };
    try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getByName(ADDRESS));
        KeptConnection kept =
            KeptConnection.dedicated(new Endpoint(ADDRESS, silent.getLocalPort()), LOGIN)) {
      for (int i = 0; i < 1000; i++) {
        Thread.startVirtualThread(spin);
      }
      silent.setSoTimeout((int) LONG_LIMIT.toMillis());
      assertIsSilent(kept, Duration.ofMillis(10));
      try (Socket login = silent.accept()) {
        isBusy.set(false);
        login.setSoTimeout((int) LONG_LIMIT.toMillis());
        assertThat(login.getInputStream().readAllBytes()).asString().contains("ordeal probe");
      }
    } finally {
      isBusy.set(false);
    }
  }

  /** Otherwise two sensors of one dead server would wait for each other, and miss its return. */
  @Test
  void waiting_for_another_query_counts_towards_the_limit() throws Exception {
    try (ServerSocket silent =
            new ServerSocket(ServicePorts.POSTGRESQL, 50, InetAddress.getByName(ADDRESS));
        KeptConnection kept =
            new KeptConnection(new Endpoint(ADDRESS, ServicePorts.POSTGRESQL), LOGIN, LONG_LIMIT)) {
      silent.setSoTimeout((int) LONG_LIMIT.toMillis());
      Thread other =
          Thread.ofVirtual()
              .start(() -> {
                try {
                  kept.execute(LONG_LIMIT, connection -> connection.isValid(1));
                } catch (SQLException | TimeoutException e) {
                  // This test ends it.
                }
              });
      try (Socket login = silent.accept()) {
        assertThat(login.isConnected()).isTrue();
        assertIsSilent(kept, Duration.ofMillis(10));
        assertThat(other.isAlive()).as("the other query goes on").isTrue();
      } finally {
        other.interrupt();
        other.join();
      }
    }
  }

  private static void assertIsSilent(KeptConnection kept, Duration limit) {
    assertThatThrownBy(() -> kept.execute(limit, connection -> connection.isValid(1)))
        .satisfies(e -> assertThat(ReachRules.of(e)).isEqualTo(Reach.SILENT))
        .isInstanceOfAny(TimeoutException.class, SQLTimeoutException.class);
  }
}
