package dev.ordeal.live.sessions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.live.network.Endpoint;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ConnectionBudgetTest {
  private static final Duration SHORT = Duration.ofMillis(200);
  private static final Duration LONG = Duration.ofMinutes(1);

  private final ConnectionBudget budget = new ConnectionBudget();
  private final AtomicInteger logins = new AtomicInteger();
  private ServerSocket server;
  private Endpoint endpoint;

  @BeforeEach
  void listen() throws IOException {
    server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    endpoint = new Endpoint(server.getInetAddress().getHostAddress(), server.getLocalPort());
  }

  @AfterEach
  void close() throws IOException {
    server.close();
  }

  @Test
  void a_silent_server_gets_no_login_until_it_reacts() throws SQLException {
    assertThatThrownBy(() -> budget.open(endpoint, SHORT, this::logIn))
        .isInstanceOf(SQLTimeoutException.class);
    assertThat(logins).hasValue(0);
    react();
    budget.open(endpoint, LONG, this::logIn);
    assertThat(logins).hasValue(1);
  }

  @Test
  void a_cut_that_spares_other_sockets_causes_no_login_that_hangs() {
    react();
    var cut =
        new UnconnectedSockets() {
          @Override
          public Socket createSocket() throws IOException {
            throw new SocketTimeoutException();
          }
        };

    assertThatThrownBy(() -> new ConnectionBudget(cut).open(endpoint, SHORT, this::logIn))
        .isInstanceOf(SQLTimeoutException.class);

    assertThat(logins).hasValue(0);
  }

  @Test
  void logins_that_hang_count_until_they_end() throws SQLException {
    react();
    var disk = new CompletableFuture<Boolean>();
    for (int i = 0; i < 6 || logins.get() < 2; i++) {
      assertThatThrownBy(() ->
              budget.open(
                  endpoint,
                  SHORT,
                  limit -> {
                    Connection connection = logIn(limit);
                    disk.join();
                    return connection;
                  }))
          .isInstanceOf(SQLTimeoutException.class);
    }
    assertThat(logins).hasValue(2);
    disk.complete(true);
    assertThat(budget.open(endpoint, LONG, this::logIn).isClosed()).isFalse();
  }

  @Test
  void after_a_timeout_one_connection_is_open_until_a_statement_is_answered() throws SQLException {
    react();
    budget.open(endpoint, LONG, this::logIn);
    budget.statementTimedOut();
    assertThatThrownBy(() -> budget.open(endpoint, SHORT, this::logIn))
        .isInstanceOf(SQLTimeoutException.class);
    budget.statementAnswered();
    budget.open(endpoint, LONG, this::logIn);
    assertThat(logins).hasValue(2);
  }

  /** A connection that never ends. */
  private Connection logIn(Duration limit) {
    assertThat(limit).isPositive();
    logins.incrementAndGet();
    return (Connection)
        Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {Connection.class}, (_, _, _) -> false);
  }

  private void react() {
    Thread.ofVirtual()
        .start(() -> {
          try {
            while (true) {
              server.accept().close();
            }
          } catch (IOException closed) {
            // The test has ended.
          }
        });
  }
}
