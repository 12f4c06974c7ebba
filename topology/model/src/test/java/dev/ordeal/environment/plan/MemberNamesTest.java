package dev.ordeal.environment.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.names.NodeName;
import java.util.List;
import org.junit.jupiter.api.Test;

class MemberNamesTest {
  private static List<String> of(String... services) {
    return MemberNames.ofServices(List.of(services)).values().stream()
        .map(NodeName::value)
        .toList();
  }

  @Test
  void any_service_gets_a_similar_name() {
    assertThat(of("pg-1", "PG_2", "db.example.com", "_db_", "__", "x".repeat(80)))
        .containsExactly("pg-1", "pg-2", "db-example-com", "db", "member", "x".repeat(52));
  }

  @Test
  void a_valid_name_stays_with_its_own_service() {
    assertThat(of("pg_1", "PG.1", "pg-1")).containsExactly("pg-1-2", "pg-1-3", "pg-1");
  }

  @Test
  void words_of_scenarios_and_evidence_are_avoided() {
    assertThat(of("primary", "leader", "clients", "the-db", "proxy"))
        .containsExactly(
            "service-primary", "service-leader", "service-clients", "service-the-db", "proxy");
  }
}
