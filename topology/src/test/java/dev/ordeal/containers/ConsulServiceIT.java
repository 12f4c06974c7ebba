package dev.ordeal.containers;

import static dev.ordeal.containers.Started.LIMIT;
import static dev.ordeal.containers.Started.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.plan.Plans;
import dev.ordeal.live.machine.ExecAnswer;
import dev.ordeal.names.NodeName;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Both agents register the same service in Consul, in both roles. */
@Tag("container")
@Tag("full")
class ConsulServiceIT {
  private static final NodeName REFERENCE = new NodeName("node1");
  private static final NodeName PATRONI = new NodeName("node2");
  private static final List<NodeName> NODES = List.of(REFERENCE, PATRONI);

  private static final String ENVIRONMENT =
      """
      nodes: 2
      store: { kind: consul, members: 1 }
      agent: { kind: reference, except: { node2: patroni }, ttl: 20s, loop-wait: 1s, retry-timeout: 3s }
      """;

  private static final String REGISTER =
      """
      echo 'consul: {register_service: true, service_tags: [west, blue], service_check_interval: 1s}' \
          >/run/ordeal/patroni/3-service.yml
      kill -HUP "$(agent-pid)"
      """;

  /** Prints the services of the node's Consul agent and their checks. */
  private static final String SERVICES =
      """
      import json, urllib.request
      def get(path):
          return json.load(urllib.request.urlopen('http://127.0.0.1:8500/v1/agent/' + path, timeout=5))
      checks = get('checks')
      for id, service in get('services').items():
          check = checks['service:' + id]
          print(*[service[key] for key in ('ID', 'Service', 'Address', 'Port', 'Tags', 'EnableTagOverride')],
                check['Status'], check['Output'].split(' Output')[0])
      """;

  @Test
  void both_agents_register_the_same_service() {
    try (var started = new Started(Plans.read("shop", ENVIRONMENT))) {
      NodeName first = started.leader();
      NodeName second = started.replica();
      NODES.forEach(node -> run(started, node, "bash", "-ec", REGISTER));
      String primary = awaitService(started, first, "primary");
      String replica = awaitService(started, second, "replica");
      assertThat(primary).contains("['blue', 'west', 'primary', 'master'] False");
      assertThat(replica).contains("['blue', 'west', 'replica'] False");

      assertThat(
              run(
                  started,
                  first,
                  "patronictl",
                  "switchover",
                  "--force",
                  "--candidate",
                  second.value()))
          .contains("Successfully switched over");
      assertThat(awaitService(started, second, "primary")).isEqualTo(primary);
      assertThat(awaitService(started, first, "replica")).isEqualTo(replica);

      run(started, REFERENCE, "bash", "-ec", "kill -TERM \"$(agent-pid)\"");
      eventually(() -> run(started, REFERENCE, "python3", "-c", SERVICES).isBlank());
    }
  }

  /** The node's service, once the check of {@code role} passes. */
  private static String awaitService(Started started, NodeName node, String role) {
    eventually(
        () -> service(started, node).matches(".* passing HTTP GET \\S+/" + role + ": 200.*"));
    return service(started, node);
  }

  private static String service(Started started, NodeName node) {
    return run(started, node, "python3", "-c", SERVICES).strip().replace(node.value(), "NODE");
  }

  private static String run(Started started, NodeName node, String... command) {
    ExecAnswer answer = started.member(node).exec("postgres", LIMIT.multipliedBy(2), command);
    assertThat(answer.ok()).as(answer.describe()).isTrue();
    return answer.output();
  }
}
