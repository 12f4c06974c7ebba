package dev.ordeal.live.probes;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.ordeal.environment.plan.ConnectionSecurity;
import dev.ordeal.live.network.Endpoint;
import dev.ordeal.live.network.HttpService;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AgentTimesProbeTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          4.0.7 | true  | 200 | {}                                | [PT30S, PT10S, PT10S]
          4.0.7 | true  | 200 | {"ttl": "10", "retry_timeout": 20} | [PT20S, PT1S, PT9S]
          3.1.2 | true  | 200 | {"ttl": 10, "retry_timeout": 20}  | [PT10S, PT10S, PT20S]
          4.0.7 | false | 200 | {"ttl": 2, "loop_wait": 0.5}      | [PT2S, PT0.5S, PT10S]
          4.0.7 | true  | 200 | {"ttl": "soon"}                   | unknown
          4.0.7 | true  | 502 | {}                                | unknown
          """)
  void the_times_are_those_that_the_agent_makes_of_its_configuration(
      String version, boolean patroni, int status, String config, String expected)
      throws IOException {
    var agent = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    agent.createContext(
        "/",
        exchange -> {
          String body =
              exchange.getRequestURI().getPath().equals("/config")
                  ? config
                  : "{\"patroni\": {\"version\": \"" + version + "\"}}";
          exchange.sendResponseHeaders(status, 0);
          exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
          exchange.close();
        });
    agent.start();
    try {
      var endpoint = new Endpoint("127.0.0.1", agent.getAddress().getPort());
      var probe = new AgentTimesProbe(new HttpService(endpoint, ConnectionSecurity.NONE), patroni);

      assertThat(
              probe
                  .read(Duration.ofSeconds(10))
                  .map(each -> List.of(each.timeToLive(), each.loopWait(), each.retryTimeout()))
                  .map(Object::toString)
                  .orElse("unknown"))
          .isEqualTo(expected);
    } finally {
      agent.stop(0);
    }
  }
}
