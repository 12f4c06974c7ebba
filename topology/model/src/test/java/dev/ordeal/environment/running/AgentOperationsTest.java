package dev.ordeal.environment.running;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.running.Operations.Answer;
import dev.ordeal.names.NodeName;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AgentOperationsTest {
  @Test
  void dotted_names_become_nested_objects() {
    var configuration =
        new TreeMap<>(
            Map.of("ttl", "30", "postgresql.parameters.work_mem", "\"5MB\"", "pause", "null"));
    assertThat(AgentOperations.nested(configuration))
        .isEqualTo(
            "{\"pause\":null,\"postgresql\":{\"parameters\":{\"work_mem\":\"5MB\"}},\"ttl\":30}");
  }

  @Test
  void a_change_of_the_configuration_passes_over_agents_that_do_not_respond() {
    assertThat(reconfigure(Map.of("node1", 200, "node2", 200))).isEqualTo("200 node2");
    assertThat(reconfigure(Map.of("node3", 200))).isEqualTo("200 node3");
    assertThat(reconfigure(Map.of())).isEqualTo("node3");
  }

  @Test
  void a_refusal_is_final() {
    assertThat(reconfigure(Map.of("node1", 200, "node2", 403))).isEqualTo("403 node2");
  }

  @Test
  void an_agent_without_the_store_is_passed_over() {
    assertThat(reconfigure(Map.of("node1", 200, "node2", 503))).isEqualTo("200 node1");
  }

  @Test
  void an_error_page_is_described_without_its_markup() {
    String page =
        "<!DOCTYPE html><html><head><title>Error response</title></head><body>"
            + "<h1>503 Service Unavailable</h1><p>The DCS is not accessible.</p></body></html>";
    assertThat(new Answer.Http(503, page).describe()).isEqualTo("503 The DCS is not accessible.");
  }

  @Test
  void other_answers_are_described_as_they_are() {
    assertThat(new Answer.Http(412, "no member <p>a</p>\n").describe())
        .isEqualTo("412 no member <p>a</p>");
    assertThat(new Answer.Http(502, "<!DOCTYPE html>Bad gateway").describe())
        .isEqualTo("502 <!DOCTYPE html>Bad gateway");
  }

  /** The status and the sender of the answer, where node2 is the leader. */
  private static String reconfigure(Map<String, Integer> statuses) {
    var operations =
        new AgentOperations() {
          @Override
          protected Answer send(Request request, Duration limit) {
            String node = request.node().value();
            return statuses.containsKey(node)
                ? new Answer.Http(statuses.get(node), node)
                : new Answer.None(node);
          }

          @Override
          protected Answer replace(Operation.ReplaceAgent replacement, Duration limit) {
            throw new UnsupportedOperationException();
          }

          @Override
          protected Optional<NodeName> leader(Duration limit) {
            return Optional.of(new NodeName("node2"));
          }

          @Override
          protected List<NodeName> nodes() {
            return Stream.of("node1", "node2", "node3").map(NodeName::new).toList();
          }

          @Override
          protected String agentName(NodeName node) {
            return node.value();
          }
        };
    var answer = operations.perform(new Operation.Maintenance(true), Duration.ofSeconds(1));
    return answer.describe();
  }
}
