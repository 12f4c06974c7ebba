package dev.ordeal.agent.postgres.connection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.model.Server;
import org.junit.jupiter.api.Test;

class ServerQueryTest {
  /** An agent connects like this to compare timelines; as a standby it would get a slot. */
  @Test
  void a_client_without_a_flush_position_is_no_standby_but_appears_in_the_status() {
    ServerAnswer primary =
        ServerQuery.parse(
            """
            {"recovery": false, "standbys": [
              {"name": "node2", "state": "streaming", "flushed": "0/3000148"},
              {"name": "PostgreSQL JDBC Driver", "state": "startup", "flushed": null}]}\
            """);
    assertThat(primary.standbys()).extracting(Server.Standby::name).containsExactly("node2");
    assertThat(primary.status().replication()).hasSize(2);
  }
}
