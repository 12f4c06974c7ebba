package dev.ordeal.agent.rest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.PatroniPage;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** The REST API serves exactly the routes that {@code docs/agent/patroni.md} lists. */
class PatroniRoutesTest {
  private static final int UNSUPPORTED = 501;

  @Test
  void every_route_of_the_page_is_served() throws IOException {
    try (RestFixture node = RestFixture.open()) {
      assertThat(PatroniPage.names("route", "same"))
          .hasSizeGreaterThan(15)
          .allSatisfy(route -> assertThat(code(node, route)).as(route).isNotEqualTo(UNSUPPORTED));
      assertThat(PatroniPage.names("route", "no"))
          .isNotEmpty()
          .allSatisfy(route -> assertThat(code(node, route)).as(route).isEqualTo(UNSUPPORTED));
    }
  }

  private static int code(RestFixture node, String route) throws IOException {
    String[] words = route.split(" ", 2);
    return node.send(words[0], words[1], "{}").code();
  }
}
