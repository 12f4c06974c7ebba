package dev.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

@Tag("container")
@Tag("full")
@Tag("alone")
class ObserveBudgetIT {
  private static final String POOLER =
      """
      echo '"app" ""' >/tmp/users
      printf '%s\\n' '[databases]' 'postgres = host=127.0.0.1 port=5443' '[pgbouncer]' 'listen_addr = *' 'pool_mode = transaction' \\
        'default_pool_size = 100' 'auth_type = trust' 'auth_file = /tmp/users' 'logfile = /tmp/pooler.log' 'pidfile = /tmp/pooler.pid' >/tmp/pooler.ini
      pgbouncer -d /tmp/pooler.ini
      """;

  /** Counts ten times a second, and fails if another user cannot log in. */
  private static final String STALL =
      """
      for port in 5441 5443; do
        psql -qp $port postgres -c "alter system set synchronous_standby_names = 'nobody'" -c 'select pg_reload_conf()'
        psql -qAtp $port postgres >/tmp/counts$port <<<"select count(*) from pg_stat_activity where usename = 'app' \\\\watch i=0.1 c=1200" &
      done
      while [ $SECONDS -lt 120 ]; do
        for port in 5441 5443; do psql -qp $port -U other postgres -c 'select 1'; done
        sleep 1
      done
      wait
      """;

  @Test
  void two_minutes_of_hung_commits_leave_room_for_other_users(
      @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) throws Exception {
    try (var servers = new ObservedServers(folder)) {
      servers.start(5441, "");
      servers.start(5442, "touch standby.signal");
      servers.start(5443, "");
      servers.run(POOLER);
      try (var direct =
              servers.ordeal(
                  Map.of(),
                  "observe",
                  servers.url(5441),
                  "--node=%1$s:5441,%1$s:5442".formatted(servers.host()));
          var pooled = servers.ordeal(Map.of(), "observe", servers.url(6432))) {
        direct.awaitPrinted("watching", ObservedServers.LIMIT);
        pooled.awaitPrinted("watching", ObservedServers.LIMIT);
        servers.run(STALL);
        for (var each : Map.of(5441, direct, 5443, pooled).entrySet()) {
          int most =
              Integer.parseInt(servers.run("sort -n /tmp/counts" + each.getKey() + " | tail -n 1"));
          System.out.printf("at most %d backends at port %d%n", most, each.getKey());
          assertThat(most).as("backends at port " + each.getKey()).isBetween(3, 8);
          servers.sql(
              each.getKey(),
              "alter system reset synchronous_standby_names; select pg_reload_conf()");
          CommandLineProcess ordeal = each.getValue();
          ordeal.awaitPrinted("(last error: 53300)", ObservedServers.LIMIT);
          ordeal.awaitPrinted("writes resumed", ObservedServers.LIMIT);
          String prefix = ordeal.printed().replaceFirst("(?s).*tables are named (\\w+).*", "$1");
          String count = "select count(*) from " + prefix + "append";
          // A verdict on lost writes needs 100 acknowledged ones; a row may not have been.
          await()
              .atMost(ObservedServers.LIMIT)
              .until(() -> Integer.parseInt(servers.sql(each.getKey(), count)) >= 150);
          ordeal.interrupt();
          ordeal.await(ObservedServers.LIMIT);
          assertThat(ordeal.printed())
              .containsPattern("writes resumed after (1\\d\\d|2 ?m)")
              .containsPattern("lost writes +none");
          assertThat(servers.run("pg_dump postgres -p " + each.getKey())).doesNotContain("ordeal");
        }
      }
    }
  }
}
