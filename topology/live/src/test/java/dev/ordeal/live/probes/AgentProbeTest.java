package dev.ordeal.live.probes;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.ordeal.environment.plan.ConnectionSecurity;
import dev.ordeal.environment.running.Probes.FastFailoverView;
import dev.ordeal.live.network.Endpoint;
import dev.ordeal.live.network.HttpService;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class AgentProbeTest {
  @Test
  void fast_failover_is_available_only_if_the_agent_says_so() {
    assertThat(reported("{'available': true, 'timeout': 0.4}"))
        .contains(new FastFailoverView(Optional.empty(), Optional.of(0.4)));
    assertThat(reported("{'available': false, 'reason': 'paused'}"))
        .contains(new FastFailoverView(Optional.of("paused"), Optional.empty()));
    assertThat(reported("{'available': false}")).isEmpty();
    assertThat(reported("null")).isEmpty();
  }

  private static Optional<FastFailoverView> reported(String value) {
    String body = "{'fast_failover': " + value + "}";
    return AgentProbe.answered(body.replace('\'', '"'), 200, 503).fastFailover();
  }

  @Test
  void a_busy_agent_gets_no_more_requests_until_it_has_answered() throws IOException {
    var requests = new AtomicInteger();
    var idle = new CompletableFuture<Boolean>();
    var agent = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    agent.createContext(
        "/",
        exchange -> {
          try (exchange) {
            requests.incrementAndGet();
            idle.join();
            exchange.sendResponseHeaders(200, -1);
          }
        });
    agent.start();
    try {
      var endpoint = new Endpoint("127.0.0.1", agent.getAddress().getPort());
      var probe =
          new AgentProbe(new HttpService(endpoint, ConnectionSecurity.NONE), Duration.ofMinutes(1));
      for (int i = 0; i < 6; i++) {
        assertThat(probe.view(Duration.ofMillis(100)).primaryStatus()).isEmpty();
        assertThat(probe.recentView(Duration.ofMillis(10)).primaryStatus()).isEmpty();
      }
      idle.complete(true);

      assertThat(probe.view(Duration.ofSeconds(30)).primaryStatus()).contains(200);
      assertThat(requests).as("two for the first sample, two for the last").hasValue(4);
    } finally {
      idle.complete(true);
      agent.stop(0);
    }
  }
}
