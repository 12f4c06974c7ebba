package dev.ordeal.contracts.start;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.Component;
import dev.ordeal.environment.fault.Restart;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.EnvironmentReader;
import dev.ordeal.environment.running.Environment;
import dev.ordeal.environment.running.Session;
import dev.ordeal.environment.running.SessionFailure;
import dev.ordeal.environment.running.Sessions.Entry;
import dev.ordeal.names.NodeName;
import dev.ordeal.world.Moment;
import dev.ordeal.world.World;
import dev.ordeal.yaml.Problems;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * The contract of a newly started environment: the plan's parameters are in force, and the first
 * leader leads. {@code SimulatedStartTest} and {@code StartIT} run the same tests on simulated
 * servers and in containers.
 */
public interface StartContract {
  Duration LIMIT = Duration.ofSeconds(15);

  /** Includes three that are reserved for superusers. */
  int MAX_CONNECTIONS = 26;

  /** The SQLSTATE {@code too_many_connections}. */
  String TOO_MANY_CONNECTIONS = "53300";

  /** Runs {@code body} on a new environment of {@code plan} in a steady state. */
  void on(EnvironmentPlan plan, TestBody body) throws Exception;

  /** The steps of one test. */
  interface TestBody {
    void run(World world, Environment environment) throws Exception;
  }

  @Test
  default void a_parameter_below_the_default_is_in_force_from_the_start() throws Exception {
    String parameters = "postgresql: { parameters: { max_connections: " + MAX_CONNECTIONS + " } }";
    on(
        oneNode(parameters),
        (_, environment) -> {
          NodeName leader = leader(environment).orElseThrow();
          List<Session> open = new ArrayList<>();
          String error = "";
          while (error.isEmpty() && open.size() <= MAX_CONNECTIONS) {
            try {
              open.add(environment.sessions().open(new Entry.Beside(leader), LIMIT));
            } catch (SessionFailure failure) {
              error = failure.error();
            }
          }
          assertThat(error).as("after %d sessions", open.size()).isEqualTo(TOO_MANY_CONNECTIONS);
          // Ordeal's own probes use some of them.
          assertThat(open).hasSizeBetween(MAX_CONNECTIONS - 10, MAX_CONNECTIONS - 3);
          open.forEach(Session::close);
        });
  }

  /** The node has released the key, and no other node can have led since. */
  @Test
  default void a_restarted_lone_node_leads_within_less_than_a_time_to_live() throws Exception {
    on(
        oneNode("agent: { ttl: 60s, loop-wait: 1s, retry-timeout: 2s }"),
        (world, environment) -> {
          NodeName leader = leader(environment).orElseThrow();
          environment
              .faults()
              .apply(new Restart(new Component.Node(leader), Duration.ofSeconds(2)));
          assertThat(leader(environment)).as("while it is down").isEmpty();
          Moment end = world.monotonic().plus(Duration.ofSeconds(50));
          while (leader(environment).isEmpty() && world.monotonic().isBefore(end)) {
            world.sleep(Duration.ofMillis(100));
          }
          assertThat(leader(environment)).contains(leader);
        });
  }

  private static Optional<NodeName> leader(Environment environment) {
    return environment.probes().cluster(LIMIT).leader();
  }

  private static EnvironmentPlan oneNode(String options) {
    String file = "nodes: 1\nstore: { members: 1 }\n" + options + "\n";
    var problems = new Problems();
    return EnvironmentReader.read("start", "start.yaml", file, problems)
        .orElseThrow(() -> new AssertionError(problems.inOrder().toString()));
  }
}
