package dev.ordeal.live.existing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.plan.DatabaseUrl;
import dev.ordeal.environment.plan.DrillCommands;
import dev.ordeal.environment.plan.EnvironmentReader;
import dev.ordeal.live.sessions.MockServer;
import dev.ordeal.live.sessions.UrlRoute;
import dev.ordeal.world.RealWorld;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a drill asks of the servers of a cluster that already runs. */
class UsersServerTest {
  private static final String PREFIX = OwnTables.newPrefix(true);

  @Test
  void tables_are_dropped_in_the_database_in_which_they_were_created()
      throws IOException, SQLException {
    try (var server = new MockServer()) {
      var place = new OwnTables.Place(List.of(server.endpoint().toString()), "shop", "public");

      OwnTables.drop(
          DatabaseUrl.parse("postgresql://app@" + server.endpoint() + "?sslmode=disable"),
          UndoJournal.Entry.ofTables(PREFIX, place));

      assertThat(server.logins.getLast()).containsEntry("database", "shop");
    }
  }

  @Test
  void no_fault_begins_if_a_member_without_an_agent_hides_its_identity(@TempDir Path folder)
      throws IOException {
    try (var server = new MockServer()) {
      server.revoked = "pg_control_system";
      Path file =
          Files.writeString(
              folder.resolve("shop.yaml"),
              """
              existing:
                cluster: shop
                system-identifier: "1"
                writes: postgresql://app@ADDRESS/shop?sslmode=disable
                members: { db1: { postgresql: ADDRESS }, db2: { postgresql: ADDRESS } }
              agent: { kind: other }
              """
                  .replace("ADDRESS", server.endpoint().toString()));
      var plan = EnvironmentReader.read(file, new Problems()).orElseThrow();
      var cluster = plan.existing().orElseThrow();
      var route = new UrlRoute(cluster.writes(), PREFIX);
      var health =
          new ClusterHealth(
              plan,
              new MemberAddresses(cluster, List.of()),
              route,
              route.direct("shop"),
              new RouteProbes(RealWorld.of(1), new OwnTables(route)));

      assertThat(health.obstacle(DrillCommands.read(file, new Problems()).orElseThrow()))
          .hasValue("could not read the system identifier of db1: permission denied");
    }
  }
}
