package dev.ordeal.contracts.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.configuration.BootstrapSection;
import dev.ordeal.agent.configuration.CustomMethod;
import dev.ordeal.agent.cycle.Postgres;
import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.WalComparison;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * Tests that depend on files and WAL segments. Simulated servers have none, so these run only on
 * {@link RealServers}.
 */
interface FilesContract extends RewindContract {

  @Test
  default void a_node_with_tablespaces_and_a_log_directory_of_its_own_is_copied_anew() {
    at(place -> {
      RealNode one = (RealNode) Cluster.primary(place);
      RealNode blank = (RealNode) place.blank();
      Path sourceTablespace = Files.createDirectory(one.data().resolveSibling("theirs"));
      Path copiedTablespace = one.data().resolveSibling("mine");
      one.run(
          "CREATE TABLESPACE big LOCATION '" + sourceTablespace + "'",
          "ALTER TABLE contract SET TABLESPACE big");
      blank.copyWith(
          "--checkpoint=fast",
          "--tablespace-mapping=" + sourceTablespace + "=" + copiedTablespace,
          "--waldir=" + one.data().resolveSibling("log"));
      blank.postgres().configure(place.settings());
      for (long row = 1; row <= 2; row++) {
        Cluster.writes(one, row);
        blank.postgres().copyFrom(one.member());
        blank.postgres().startAsReplica(Optional.of(one.upstream()), LIMIT);
        Cluster.catchesUp(place, blank, one);
        blank.kill();
        place.until(() -> blank.postgres().inspect().isDown());
      }
      assertThat(copiedTablespace).isNotEmptyDirectory();
    });
  }

  /**
   * The server accepts queries, and PostgreSQL reports "ready", long before the end of recovery.
   * Its superuser has the password from the backup, which {@code trust} does not reveal.
   */
  @Test
  default void a_restored_cluster_recovers_to_its_end_and_then_has_the_configured_password() {
    at(place -> {
      RealNode one = (RealNode) Cluster.primary(place);
      RealNode blank = (RealNode) place.blank();
      DynamicSettings trusting =
          Settings.of(
              new TreeMap<>(place.settings().postgresql().parameters()),
              List.of(
                  "host all postgres 127.0.0.1/32 trust",
                  "host replication replicator 127.0.0.1/32 scram-sha-256"));
      one.postgres().configure(trusting);
      place.world().sleep(SECOND);
      one.run("ALTER ROLE postgres PASSWORD 'of another time'");
      blank.postgres().copyFrom(one.member());
      Path backup = Files.move(blank.data(), blank.data().resolveSibling("backup"));
      for (long row = 1; row <= 3; row++) {
        Cluster.writes(one, row);
        one.run("SELECT pg_switch_wal()");
      }
      blank.bootstrapWith(
          restoring(
              "cp -a " + backup + " " + blank.data(),
              "sleep 0.5; cp " + one.data().resolve("pg_wal/%f") + " %p"));
      Postgres agent = blank.anotherAgent();
      agent.configure(trusting);
      agent.bootstrap();
      assertThat(agent.inspect().isPrimary()).isTrue();
      assertThat(agent.inspect().wal().timeline()).contains(2);
      agent.configure(place.settings());
      place.world().sleep(SECOND);
      assertThat(blank.rows()).containsExactly(1L, 2L, 3L);
    });
  }

  private static BootstrapSection restoring(String command, String restoreCommand) {
    return new BootstrapSection(
        Map.of(),
        List.of(),
        Optional.of(
            new CustomMethod(
                "restore",
                command,
                true,
                false,
                false,
                false,
                new TreeMap<>(Map.of("restore_command", restoreCommand)),
                List.of())),
        List.of(),
        Optional.empty(),
        false);
  }

  /** Where the leader's WAL ends with a segment, no record follows until the next write. */
  @Test
  default void a_rewound_primary_takes_connections_though_its_leader_is_idle() {
    at(place -> {
      Node one = Cluster.primary(place);
      RealNode two = (RealNode) place.two();
      Cluster.replica(place, two, one);
      Cluster.stopsStreaming(place, two);
      Cluster.writes(one, 1);
      one.kill();
      two.postgres().promote(2);
      Cluster.writes(two, 2);
      assertThat(one.postgres().compareWal(two.upstream())).contains(WalComparison.DIVERGED);
      // These prevent further WAL: the first read of a row sets its hint bits, and the background
      // writer logs the running transactions every 15 s.
      two.freeze("autovacuum launcher");
      two.run("VACUUM", "CHECKPOINT");
      two.freeze("background writer");
      two.run("SELECT pg_switch_wal()");
      one.postgres().rewind(two.upstream());
      one.postgres().startAsReplica(Optional.of(two.upstream()), LIMIT);
      assertThat(one.rows()).containsExactly(2L);
    });
  }
}
