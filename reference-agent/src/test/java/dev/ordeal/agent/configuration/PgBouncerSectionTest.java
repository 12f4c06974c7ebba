package dev.ordeal.agent.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.configuration.values.HostAndPort;
import dev.ordeal.yaml.Problems;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PgBouncerSectionTest {
  private final Problems problems = new Problems();

  private Optional<PgBouncerSection> read(String keys) {
    return PgBouncerSection.of(
        Local.section(
            "pgbouncer",
            "pgbouncer: { authentication: { username: agent, password: made-up }, " + keys + " }",
            problems));
  }

  @Test
  void ports_and_times_have_defaults() {
    PgBouncerSection section = read("hosts: 'one, two:7000', route: 'proxy:5000'").orElseThrow();

    assertThat(problems.inOrder()).isEmpty();
    assertThat(section.hosts())
        .extracting(HostAndPort::toString)
        .containsExactly("one:6432", "two:7000");
    assertThat(section.drainTimeout()).hasSeconds(2);
    assertThat(section.pauseTimeout()).hasSeconds(30);
    assertThat(section.toString()).doesNotContain("made-up");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          route: 'proxy:5000' | pgbouncer.hosts
          hosts: [one] | pgbouncer.route
          hosts: ['one:port'], route: 'proxy:5000' | pgbouncer.hosts
          hosts: [one], route: 'proxy:5000', drain_timeout: 4 | pgbouncer.drain_timeout
          hosts: [one], route: 'proxy:5000', pause_timeout: 2 | pgbouncer.pause_timeout
          """)
  void a_mistake_names_its_key(String keys, String key) {
    read(keys);

    assertThat(problems.inOrder()).singleElement().asString().contains(key);
  }
}
