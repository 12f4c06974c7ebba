package dev.ordeal.agent.postgres.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.postgresql.Driver;

class ConnectionsTest {
  @ParameterizedTest
  @CsvSource({"pg_node1, pg_node1, postgres", "fd00::2, [fd00::2], my orders?"})
  void the_driver_understands_any_host_and_database(
      String host, String understood, String database) {
    assertThat(Driver.parseURL(Connections.url(List.of(host), 5433, database), null))
        .containsEntry("PGHOST", understood)
        .containsEntry("PGPORT", "5433")
        .containsEntry("PGDBNAME", database);
  }
}
