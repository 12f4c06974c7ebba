package dev.ordeal.containers.compose;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.containers.compose.EndedServices.Ended;
import dev.ordeal.environment.plan.ComposePlan;
import dev.ordeal.environment.plan.ComposePlans;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/** A start ends early for a service that it needs, not for one that was meant to end. */
class EndedServicesTest {
  private static final ComposePlan PLAN =
      ComposePlan.of(ComposePlans.demo(Path.of("docker-compose.yml")));
  private static final Duration NOW = Duration.ofHours(5);

  private final EndedServices services =
      new EndedServices(
          PLAN,
          JsonMapper.shared()
              .readTree(
                  """
                  {"services": {
                    "patroni1": {"depends_on": {
                      "monitor": {"condition": "service_started", "required": true},
                      "metrics": {"condition": "service_started", "required": false}}},
                    "monitor": {"depends_on": {"setup": {"condition": "service_started"}}}}}
                  """));

  private static Ended ended(String service, long code) {
    return new Ended(service, service, false, code, 0);
  }

  private boolean isHopeless(Ended ended, Duration now) {
    return services.fatal(List.of(ended), now).isPresent();
  }

  @Test
  void a_member_that_ended_is_clear_at_once() {
    assertThat(isHopeless(ended("patroni2", 1), NOW)).isTrue();
    assertThat(isHopeless(ended("haproxy", 0), NOW)).isTrue();
  }

  @Test
  void a_member_that_the_engine_restarts_may_still_come() {
    assertThat(isHopeless(new Ended("patroni2", "a", true, 1, 3), NOW)).isFalse();
    assertThat(isHopeless(new Ended("patroni2", "a", true, 1, 10), NOW)).isTrue();
  }

  @Test
  void a_service_on_which_members_depend_matters_if_it_failed_and_nothing_comes_of_it() {
    for (String needed : List.of("monitor", "setup")) {
      assertThat(isHopeless(ended(needed, 1), NOW)).isFalse();
      assertThat(isHopeless(ended(needed, 1), NOW.plusSeconds(59))).isFalse();
      assertThat(isHopeless(ended(needed, 1), NOW.plusSeconds(60))).isTrue();
    }
  }

  @Test
  void jobs_and_services_that_nobody_needs_may_end() {
    for (Ended each : List.of(ended("setup", 0), ended("metrics", 1), ended("other", 1))) {
      assertThat(isHopeless(each, NOW)).isFalse();
      assertThat(isHopeless(each, NOW.plusHours(1))).isFalse();
      assertThat(services.suspects(List.of(each))).isEmpty();
    }
    assertThat(services.suspects(List.of(ended("setup", 2)))).hasSize(1);
  }
}
