package dev.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

@Tag("container")
class ObserveGuardsIT {
  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private static Path folder;

  private static ObservedServers servers;

  @BeforeAll
  static void start() throws Exception {
    servers = new ObservedServers(folder);
  }

  @AfterAll
  static void stop() {
    servers.close();
  }

  @Test
  void the_tables_of_a_killed_observation_are_removed_by_the_next_and_by_undo() throws Exception {
    servers.start(5441, "");
    servers.sql(5441, "create schema \"Own\" authorization app");
    String url = servers.url(5441);
    try (var first =
        servers.ordeal(Map.of("PGOPTIONS", "-c search_path=\"Own\""), "observe", url)) {
      first.awaitPrinted("watching", ObservedServers.LIMIT);
      assertThat(ended(0, "undo", url)).as("those of a running one stay").doesNotContain("removed");
    }
    try (var second = servers.ordeal(Map.of(), "observe", url)) {
      second.awaitPrinted("watching", ObservedServers.LIMIT);
      assertThat(second.printed()).contains("of an earlier observation");
    }
    assertThat(ended(0, "undo", url)).contains("removed the tables");
    assertThat(servers.run("pg_dump -p 5441 postgres")).doesNotContain("ordeal");
  }

  @Test
  @Tag("full")
  void a_function_that_the_user_may_not_call_is_no_outage() throws Exception {
    servers.start(5442, "");
    servers.sql(5442, "revoke execute on function pg_walfile_name from public");
    assertThat(ended(2, "observe", servers.url(5442), "--for=1s"))
        .hasLineCount(1)
        .contains("permission denied for function pg_walfile_name");
  }

  @Test
  @Tag("full")
  void two_primaries_have_not_settled() throws Exception {
    servers.start(5443, "");
    servers.start(
        5444, "touch standby.signal; echo \"primary_conninfo='port=5443'\" >>postgresql.conf");
    try (var ordeal =
        servers.ordeal(
            Map.of(),
            "observe",
            servers.url(5443),
            "--node=%1$s:5443,%1$s:5444".formatted(servers.host()))) {
      ordeal.awaitPrinted("watching", ObservedServers.LIMIT);
      servers.sql(5444, "select pg_promote()");
      ordeal.interrupt();
      assertThat(ordeal.await(ObservedServers.LIMIT)).isOne();
      assertThat(ordeal.printed())
          .containsIgnoringWhitespaces("node1 and node2 were still primaries");
    }
  }

  private static String ended(int exitCode, String... arguments) throws Exception {
    try (var ordeal = servers.ordeal(Map.of(), arguments)) {
      assertThat(ordeal.await(ObservedServers.LIMIT)).as(ordeal.printed()).isEqualTo(exitCode);
      return ordeal.printed();
    }
  }
}
