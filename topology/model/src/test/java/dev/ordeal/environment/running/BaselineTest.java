package dev.ordeal.environment.running;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.running.Baseline.Routing;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class BaselineTest {
  private static final Routing READS = new Routing("door", "replicas", false, 2);
  private final Baseline baseline = new Baseline(0, new TreeSet<>(), List.of(READS), Duration.ZERO);

  @Test
  void a_proxy_differs_if_it_reaches_fewer_replicas_than_at_the_start() {
    assertThat(baseline.differencesOfProxies(List.of(READS))).isEmpty();
    assertThat(baseline.differencesOfProxies(List.of(new Routing("door", "replicas", false, 1))))
        .containsExactly("door sends reads to 1 replica instead of 2 replicas");
  }

  @Test
  void statistics_that_cannot_be_read_are_no_difference() {
    assertThat(baseline.differencesOfProxies(List.of())).isEmpty();
  }
}
