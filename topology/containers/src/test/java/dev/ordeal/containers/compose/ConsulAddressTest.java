package dev.ordeal.containers.compose;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

class ConsulAddressTest {
  private static String copied(String image, String keys, String... addresses) {
    var service = (ObjectNode) JsonMapper.shared().readTree("{" + keys + "}");
    ConsulAddress.advertise(service, image, List.of(addresses));
    return service.toString();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          hashicorp/consul:1.20 | "command":["agent","-server"]            | "command":["agent","-advertise=A","-server"]
          own                   | "entrypoint":["/bin/consul","agent"]     | "entrypoint":["/bin/consul","agent","-advertise=A"]
          own                   | "command":["sh","-c","consul agent & x"] | "command":["sh","-c","consul agent -advertise=A & x"]
          bitnami/consul        | "user":"1"                               | "user":"1","environment":{"CONSUL_BIND_INTERFACE":"eth0"}
          consul                | "command":["agent","-dev"]               | "command":["agent","-dev"]
          grafana/alloy         | "command":["agent"]                      | "command":["agent"]
          """)
  void only_an_agent_that_would_look_for_an_address_is_given_one(
      String image, String keys, String expected) {
    assertThat(copied(image, keys, "A")).isEqualTo("{" + expected + "}");
  }

  @Test
  void among_several_networks_the_project_chooses() {
    assertThat(copied("consul", "\"command\":[\"agent\"]", "A", "B")).doesNotContain("advertise");
  }
}
