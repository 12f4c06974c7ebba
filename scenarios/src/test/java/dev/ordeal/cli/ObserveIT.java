package dev.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.ordeal.analysis.Run;
import dev.ordeal.containers.Environments;
import dev.ordeal.environment.Database;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.evidence.RunFolder;
import dev.ordeal.language.Scenario;
import dev.ordeal.language.ScenarioReader;
import dev.ordeal.safety.RunSafety;
import dev.ordeal.simulation.Rotation;
import dev.ordeal.trials.Trial;
import dev.ordeal.world.AtomicFile;
import dev.ordeal.world.RealWorld;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.assertj.core.api.AutoCloseableSoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

@Tag("container")
@Tag("full")
@Tag("alone")
class ObserveIT {
  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final String POOLER =
      """
      echo '"app" "made-up-for-observe"' >/tmp/users
      printf '%s\\n' '[databases]' 'shop = host=127.0.0.1 dbname=postgres' '[pgbouncer]' 'listen_addr = *' 'pool_mode = transaction' \\
        'auth_type = scram-sha-256' 'auth_file = /tmp/users' 'logfile = /tmp/pooler.log' 'pidfile = /tmp/pooler.pid' >/tmp/pooler.ini
      pgbouncer -d /tmp/pooler.ini
      """;
  private static final String COUNT =
      "psql -At <<<\"select 'select count(*) from ' || relname from pg_class where relname ~"
          + " 'watch.*append$' \\gexec\"";

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path folder;

  @Test
  void it_follows_a_manual_promotion_through_a_pooler_and_a_changed_name() throws Exception {
    try (var hosts = new TestHosts()) {
      for (int number = 1; number <= 2; number++) {
        hosts.start(number, "--entrypoint=tini", "ordeal/postgres:local", "sleep", "infinity");
      }
      hosts.on(
          1,
          "postgres",
          """
          initdb --auth=trust -c listen_addresses='*'
          echo 'host replication all samenet trust' >>$PGDATA/pg_hba.conf
          echo 'host all app samenet trust' >>$PGDATA/pg_hba.conf
          pg_ctl -l /tmp/log start
          psql -c 'create user app; grant create on schema public to app; set role app; create table register as select 1'
          """
              + POOLER);
      hosts.on(
          2,
          "postgres",
          "pg_basebackup -Rc fast -h %s -D $PGDATA; pg_ctl -l /tmp/log start; %s"
              .formatted(hosts.address(11), POOLER));
      Path names = Files.writeString(folder.resolve("hosts"), hosts.address(11) + " shop.test\n");
      var variables =
          Map.of(
              "JAVA_TOOL_OPTIONS",
              "-Djdk.net.hosts.file=" + names,
              "PGUSER",
              "app",
              "PGPASSFILE",
              Files.writeString(
                      Files.createTempFile(folder, "pgpass", ""),
                      "shop.test:6432:*:app:made-up-for-observe\n")
                  .toString(),
              "XDG_STATE_HOME",
              folder + "/state");
      try (var ordeal =
          CommandLineProcess.start(
              folder, variables, "observe", "jdbc:postgresql://shop.test:6432/shop")) {
        ordeal.awaitPrinted("watching", LIMIT);
        long kept =
            Long.parseLong(hosts.on(2, "postgres", "pg_ctl --silent promote; sleep 1; " + COUNT));
        hosts.on(
            1,
            "postgres",
            "psql -p 5432 -c 'alter system set default_transaction_read_only = on' -c 'select"
                + " pg_reload_conf()'");
        long stoppedNs = System.nanoTime();
        long written = Long.parseLong(hosts.on(1, "postgres", "sleep 2; " + COUNT));
        AtomicFile.save(names, hosts.address(12) + " shop.test\n");
        double outage = (System.nanoTime() - stoppedNs) / 1e9;
        ordeal.awaitPrinted("on timeline 2", LIMIT);
        ordeal.interrupt();
        ordeal.await(LIMIT);
        RunSafety safety = safety(ordeal);
        assertThat(safety.lostWrites().value())
            .as(ordeal.printed())
            .hasValue((double) written - kept);
        assertThat(safety.outage().value().orElseThrow()).isCloseTo(outage, within(0.5));
        assertThat(ordeal.printed())
            .containsPattern("split brain +not observed")
            .contains("no write for");
      }
      assertThat(hosts.on(2, "postgres", "pg_dump")).contains("register").doesNotContain("ordeal");
      hosts.on(2, "postgres", "psql -c 'create publication everything for all tables'");
      try (var ordeal =
          CommandLineProcess.start(
              folder, variables, "observe", "host=shop.test port=6432 dbname=shop")) {
        assertThat(ordeal.await(LIMIT)).isEqualTo(2);
        assertThat(ordeal.printed()).contains("the publication everything");
      }
    }
  }

  @Test
  void it_measures_the_same_outage_as_an_ordinary_run() throws Exception {
    Path file =
        Path.of(System.getProperty("ordeal.home"), "scenarios/library/primary-loses-power.yaml");
    Scenario scenario = ScenarioReader.read(file, new Problems()).orElseThrow();
    try (var allRounds = new AutoCloseableSoftAssertions();
        var environment = Environments.of(scenario.plan(), RealWorld.of(1))) {
      environment.start();
      Database database = environment.database().orElseThrow();
      for (int seed : Rotation.of(IntStream.rangeClosed(1, 10).boxed().toList(), 3)) {
        environment.prepareNextTrial();
        try (var ordeal =
            CommandLineProcess.start(
                folder,
                Map.of("PGPASSWORD", database.password(), "XDG_STATE_HOME", folder + "/state"),
                "observe",
                "postgresql://%s@%s/%s"
                    .formatted(
                        database.user(), database.writeHosts().getFirst(), database.name()))) {
          ordeal.awaitPrinted("watching", LIMIT);
          RunSafety ordinary =
              new Trial(
                      scenario,
                      file,
                      seed,
                      RealWorld.of(seed),
                      environment,
                      folder.resolve("run" + seed),
                      List.of())
                  .run(_ -> {})
                  .safety();
          Set<String> stored = storedRows(database, ordeal);
          ordeal.interrupt();
          ordeal.await(LIMIT);
          var acknowledged = Run.of(evidence(ordeal)).acknowledgedWrites();
          long lost =
              acknowledged.stream()
                  .filter(write -> !write.timeline().equals(acknowledged.getLast().timeline()))
                  .filter(
                      write -> !stored.contains(write.key() + " " + write.value().orElseThrow()))
                  .count();
          assertThat(safety(ordeal).lostWrites().value()).hasValue((double) lost);
          System.out.printf(
              "outage of the run %s, observed %s%n",
              ordinary.outage().value(), safety(ordeal).outage().value());
          allRounds
              .assertThat(safety(ordeal).outage().value().orElseThrow())
              .isCloseTo(ordinary.outage().value().orElseThrow(), within(0.2));
        }
      }
    }
  }

  private static Set<String> storedRows(Database database, CommandLineProcess ordeal)
      throws IOException, SQLException {
    String prefix = ordeal.printed().replaceFirst("(?s).*tables are named (\\w+).*", "$1");
    Set<String> found = new HashSet<>();
    try (var connection =
            DriverManager.getConnection(database.jdbcUrl(), database.user(), database.password());
        var rows =
            connection
                .createStatement()
                .executeQuery("select writer || ' ' || number from " + prefix + "append")) {
      while (rows.next()) {
        found.add(rows.getString(1));
      }
    }
    return found;
  }

  private RunSafety safety(CommandLineProcess ordeal) throws IOException {
    return RunSafety.of(evidence(ordeal), List.of());
  }

  private Evidence evidence(CommandLineProcess ordeal) throws IOException {
    assertThat(ordeal.printed()).contains("page: ");
    return new RunFolder(
            folder.resolve(ordeal.printed().replaceFirst("(?s).*page: (\\S+)/page.html.*", "$1")))
        .read();
  }
}
