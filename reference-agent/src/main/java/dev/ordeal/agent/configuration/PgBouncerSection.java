package dev.ordeal.agent.configuration;

import dev.ordeal.agent.configuration.values.HostAndPort;
import dev.ordeal.agent.configuration.values.Section;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Section {@code pgbouncer}: the poolers that are paused during a switchover.
 *
 * @param hosts their admin consoles
 * @param route the address at which they reach the primary
 * @param user one of their {@code admin_users}
 * @param drainTimeout how long open transactions may delay the switchover
 * @param pauseTimeout after which they are resumed even without a primary
 */
public record PgBouncerSection(
    List<HostAndPort> hosts,
    HostAndPort route,
    ServerUser user,
    Duration drainTimeout,
    Duration pauseTimeout) {
  private static final int PORT = 6432;
  private static final Duration LEAST_TIME = Duration.ofMillis(100);

  /** A job that takes longer counts as stalled. */
  private static final Duration LONGEST_DRAIN = Duration.ofSeconds(3);

  /** Empty if the section is absent or has problems. */
  static Optional<PgBouncerSection> of(Section section) {
    if (section.isEmpty()) {
      return Optional.empty();
    }
    List<String> written =
        section.texts("hosts").stream()
            .flatMap(text -> Stream.of(text.split(",", -1)))
            .map(String::strip)
            .toList();
    List<HostAndPort> hosts =
        written.stream().flatMap(text -> HostAndPort.parse(text, PORT).stream()).toList();
    if (written.isEmpty()) {
      section.missing("hosts", "list the addresses of the poolers");
    } else if (hosts.size() < written.size()) {
      section.wrong("hosts", "expected a list of host:port");
    }
    if (section.value("route").isEmpty()) {
      section.missing("route", "set it to the address at which the poolers reach the primary");
    }
    Section login = section.section("authentication");
    login.needText("username", "name one of PgBouncer's admin_users");
    ServerUser user = ServerUser.of(login);
    Duration drain = section.seconds("drain_timeout").orElse(Duration.ofSeconds(2));
    Duration pause = section.seconds("pause_timeout").orElse(Duration.ofSeconds(30));
    if (drain.compareTo(LEAST_TIME) < 0 || drain.compareTo(LONGEST_DRAIN) > 0) {
      section.wrong("drain_timeout", "expected 0.1 to 3 seconds");
    } else if (pause.compareTo(drain) <= 0) {
      section.wrong("pause_timeout", "expected more seconds than drain_timeout");
    }
    return section
        .address("route", 5432)
        .map(route -> new PgBouncerSection(hosts, route, user, drain, pause));
  }
}
