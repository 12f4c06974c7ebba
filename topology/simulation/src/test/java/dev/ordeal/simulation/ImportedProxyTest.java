package dev.ordeal.simulation;

import static dev.ordeal.simulation.SimulationTestSupport.SECOND;
import static dev.ordeal.simulation.SimulationTestSupport.leader;
import static dev.ordeal.simulation.SimulationTestSupport.run;
import static dev.ordeal.simulation.SimulationTestSupport.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.environment.fault.PowerOff;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.EnvironmentReader;
import dev.ordeal.environment.running.Environment;
import dev.ordeal.environment.running.Session;
import dev.ordeal.environment.running.SessionFailure;
import dev.ordeal.environment.running.Sessions.Entry;
import dev.ordeal.evidence.Event;
import dev.ordeal.names.NodeName;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The simulated proxy follows the directives of a user's file. */
final class ImportedProxyTest {
  private static final String CONFIGURATION =
      """
      defaults
        timeout connect 5s
        timeout check 60s
        timeout server 3s
        default-server check port 8008 inter 1s fall 2
      listen rw
        option httpchk /primary
        server a a:5432
        server b b:5432
        server c c:5432
      listen ro
        option httpchk /read-only
        server a a:5432 backup
        server b b:5432
        server c c:5432 disabled
      """;

  @TempDir Path folder;

  private EnvironmentPlan plan() throws IOException {
    Files.writeString(folder.resolve("haproxy.cfg"), CONFIGURATION);
    Path file =
        Files.writeString(folder.resolve("mine.yaml"), "proxy: {configuration-file: haproxy.cfg}");
    return EnvironmentReader.read(file, new Problems()).orElseThrow();
  }

  private static Set<NodeName> up(Environment environment, String backend) {
    return environment.probes().proxy(new NodeName("proxy"), SECOND).up(backend);
  }

  private static String reader(Environment environment) throws SessionFailure {
    try (Session session = environment.sessions().open(new Entry.Replicas(), SECOND)) {
      session.readLatest("writer", SECOND);
      return session.servedBy().orElseThrow();
    }
  }

  @Test
  void an_idle_session_is_closed_and_a_busy_one_is_not() throws IOException {
    run(
        plan(),
        (world, environment) -> {
          try (Session session = environment.sessions().open(new Entry.Primary(), SECOND)) {
            for (int i = 0; i < 3; i++) {
              world.sleep(Duration.ofMillis(2900));
              session.append("writer", i, SECOND);
            }
            world.sleep(Duration.ofMillis(3100));
            assertThatThrownBy(() -> session.append("writer", 3, SECOND))
                .isInstanceOf(SessionFailure.class);
          }
        });
  }

  @Test
  void a_silent_server_fails_its_checks_within_the_interval() throws IOException {
    run(
        plan(),
        (world, environment) -> {
          NodeName leader = leader(environment);
          environment.faults().apply(new PowerOff(leader));

          Duration time =
              until(
                  world,
                  SECOND.multipliedBy(60),
                  () -> !up(environment, Event.PRIMARY).contains(leader));

          assertThat(time).isBetween(SECOND.multipliedBy(3), Duration.ofMillis(4100));
        });
  }

  @Test
  void a_backup_server_serves_only_when_no_other_is_up() throws IOException {
    run(
        plan(),
        (world, environment) -> {
          for (int i = 0; i < 3; i++) {
            assertThat(reader(environment)).isEqualTo("node2");
          }
          environment.faults().apply(new PowerOff(new NodeName("node2")));
          world.sleep(SECOND.multipliedBy(20));

          assertThat(reader(environment)).isEqualTo("node1");
        });
  }
}
