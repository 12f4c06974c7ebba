package dev.ordeal.language;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.plan.EnvironmentLibrary;
import dev.ordeal.yaml.Problems;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ApplicationFormTest {
  @ParameterizedTest
  @CsvSource({"'read-back: select number from orders', POST", "'', GET"})
  void calls_that_are_counted_are_not_sent_by_a_method_that_clients_repeat(
      String readBack, String method) {
    String text =
        """
        scenario: orders
        environment: three-nodes
        workload:
          application:
            rate: 5/s
            image: shop
            port: 8080
            request: { path: "/orders/${NUMBER}" }
            %s
        steps: [wait: 1s]
        promises: { leaders-at-once: { at-most: 1 } }
        """
            .formatted(readBack);

    Scenario scenario =
        ScenarioReader.read("orders.yaml", text, EnvironmentLibrary.shipped(), new Problems())
            .orElseThrow();

    assertThat(scenario.workload().application().flatMap(WorkloadPlan.ApplicationLoad::http))
        .map(http -> http.request().method())
        .contains(method);
  }
}
