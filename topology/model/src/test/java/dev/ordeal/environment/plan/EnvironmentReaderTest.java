package dev.ordeal.environment.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.names.NodeName;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problem;
import dev.ordeal.yaml.Problems;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EnvironmentReaderTest {
  @ParameterizedTest
  @ValueSource(
      strings = {"three-nodes", "three-nodes-synchronous", "three-nodes-quorum", "five-stores"})
  void shipped_environments_are_found_and_valid(String name) {
    var problems = new Problems();

    var plan = EnvironmentLibrary.shipped().find(name, new Position("s.yaml", 2, 14), problems);

    assertThat(problems.inOrder()).isEmpty();
    assertThat(plan.orElseThrow().name()).isEqualTo(name);
    assertThat(plan.orElseThrow().nodes()).hasSize(3);
    assertThat(plan.orElseThrow().store().members()).hasSize(name.equals("five-stores") ? 5 : 3);
  }

  @Test
  void an_unknown_environment_is_reported_with_the_nearest_name() {
    var problems = new Problems();

    var position = new Position("s.yaml", 2, 14);
    assertThat(EnvironmentLibrary.shipped().find("tree-nodes", position, problems)).isEmpty();

    assertThat(problems.inOrder())
        .extracting(Problem::toString)
        .containsExactly(
            "s.yaml:2:14: there is no environment `tree-nodes`; did you mean `three-nodes`?");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          replication: {standbys: 1}                          | e.yaml:1:25: `standbys` cannot be set in asynchronous mode
          agent: {kind: patroni, ttl: 5s}                     | e.yaml:1:29: Patroni does not accept a ttl
          agent: {kind: patroni, loop-wait: 500ms}            | e.yaml:1:35: Patroni does not accept a loop-wait
          agent: {kind: patroni, retry-timeout: 2s}           | e.yaml:1:39: Patroni does not accept a retry-timeout
          agent: {kind: patroni, retry-timeout: 10s}          | e.yaml:1:8: the ttl is shorter
          agent: {kind: patroni, loop-wait: 1500ms}           | e.yaml:1:35: Patroni accepts loop-wait in whole
          agent: {except: {node4: patroni}}                   | e.yaml:1:17: there is no node `node4`
          agent: {except: {node3: patroni}, ttl: 5s}          | e.yaml:1:40: Patroni does not accept a ttl
          agent: {except: {node3: stolon}}                    | e.yaml:1:25: `stolon` is not a kind of agent
          agent: {ttl: 1s}                                    | e.yaml:1:14: the reference agent requires at least
          agent: {kind: stolon}                               | e.yaml:1:15: `stolon` is not a kind of agent
          agent: {configuration: {ttl: 30}}                   | e.yaml:1:25: `ttl` cannot be set here; use `agent.ttl` instead
          store: {heartbeat: 200ms}                           | e.yaml:1:20: the election timeout of the store is shorter than five heartbeats
          store: {election-timeout: 60s}                      | e.yaml:1:27: the store accepts only
          nodes: [node1, node1]                               | e.yaml:1:16: the name `node1` is a duplicate
          nodes: [node1, clients]                             | e.yaml:1:16: the name `clients` is reserved
          nodes: [Node_1]                                     | e.yaml:1:9: expected a name, not `Node_1`
          nodes: 0                                            | e.yaml:1:8: expected a whole number, not `0`
          node: 3                                             | e.yaml:1:1: unknown key `node` in an environment; did you mean `nodes`?
          proxy: {check-interval: 5}                          | e.yaml:1:25: expected a duration, not `5`
          proxy: {check-interval: 0s}                         | e.yaml:1:25: a duration must be greater than zero
          proxy: {fall: 0}                                    | e.yaml:1:15: expected a whole number
          proxy: {check: udp}                                 | e.yaml:1:16: `udp` is not a health check
          proxy: {name: etcd1}                                | e.yaml:1:15: the name `etcd1` is a duplicate
          disk: 10MB                                          | e.yaml:1:7: invalid size for a data volume
          disk: large                                         | e.yaml:1:7: expected a size, not `large`
          postgresql: {parameters: {port: 5433}}              | e.yaml:1:27: `port` cannot be set here
          'nodes: 3, nodes: 4'                                | e.yaml:1:16: invalid YAML
          """)
  void a_problem_is_reported_at_its_position(String text, String expected) {
    List<String> problems = problemsOf(text.replaceAll("^'|'$", ""));

    assertThat(problems).hasSize(1);
    assertThat(problems.getFirst()).startsWith(expected);
  }

  @Test
  void one_patroni_node_sets_the_default_timing_of_all() {
    var problems = new Problems();
    AgentPlan agent =
        EnvironmentReader.read("e", "e.yaml", "agent: {except: {node3: patroni}}", problems)
            .orElseThrow(() -> new AssertionError(problems.toString()))
            .agent();
    assertThat(agent.kindOf(new NodeName("node1"))).isEqualTo(AgentPlan.Kind.REFERENCE);
    assertThat(agent.kindOf(new NodeName("node3"))).isEqualTo(AgentPlan.Kind.PATRONI);
    assertThat(agent.word()).isEqualTo("mixed");
    assertThat(agent.timeToLive()).isEqualTo(Duration.ofSeconds(20));
  }

  @Test
  void all_problems_are_reported_at_once() {
    assertThat(problemsOf("nodes: x\ndisk: 5\nnodes: 3\nagent: {ttl: 1}\n")).hasSize(4);
  }

  private static List<String> problemsOf(String text) {
    var problems = new Problems();
    assertThat(EnvironmentReader.read("e", "e.yaml", text, problems)).isEmpty();
    return problems.inOrder().stream().map(Problem::toString).toList();
  }
}
