package dev.ordeal.containers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.containers.engine.MemberContainer;
import dev.ordeal.environment.plan.Plans;
import dev.ordeal.live.machine.ExecAnswer;
import dev.ordeal.names.NodeName;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A second cluster of two nodes follows the environment's cluster: its first copy, a switchover,
 * its promotion, and its demotion to a standby again. Its agents and servers run in the container
 * of the environment's only node, on ports of their own.
 */
@Tag("container")
@Tag("full")
class StandbyClusterIT {
  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final NodeName NODE = new NodeName("node1");

  private static final String ENVIRONMENT =
      """
      nodes: 1
      store: { members: 1 }
      agent: { kind: reference, ttl: 30s, retry-timeout: 10s }
      """;

  /**
   * The configuration of {@code NAME}, with its server at {@code SERVER} and its REST API at {@code
   * REST}.
   */
  private static final String CONFIGURATION =
      """
      scope: second
      name: NAME
      restapi:
        listen: 127.0.0.1:REST
        connect_address: 127.0.0.1:REST
        authentication: {username: ordeal, password: "$RESTAPI"}
      etcd3: {hosts: ["etcd1:2379"]}
      bootstrap:
        dcs:
          ttl: 15
          loop_wait: 1
          retry_timeout: 7
          standby_cluster: {host: 127.0.0.1, port: 5432, primary_slot_name: second}
          postgresql: {use_pg_rewind: true, parameters: {max_connections: 200, shared_buffers: 16MB}}
      postgresql:
        listen: 127.0.0.1:SERVER
        connect_address: 127.0.0.1:SERVER
        data_dir: /tmp/NAME/data
        basebackup: [{checkpoint: fast}]
        bin_dir: /usr/lib/postgresql/bin
        pgpass: /tmp/NAME/pgpass
        parameters: {unix_socket_directories: /tmp}
        pg_hba: ["host all all 127.0.0.1/32 scram-sha-256", "host replication replicator 127.0.0.1/32 scram-sha-256"]
        authentication:
          superuser: {username: postgres, password: "$POSTGRES"}
          replication: {username: replicator, password: "$REPLICATOR"}
          rewind: {username: rewind_user, password: "$REWIND_USER"}
      """;

  private record Standby(String name, int server, int rest) {
    String configuration() {
      return CONFIGURATION
          .replace("NAME", name)
          .replace("SERVER", Integer.toString(server))
          .replace("REST:", rest + ":")
          .replace(":REST", ":" + rest);
    }
  }

  private static final String SOURCE = "{host: 127.0.0.1, port: 5432, primary_slot_name: second}";
  private static final int REMOTE = 5432;
  private static final Standby ONE = new Standby("one", 6001, 7001);
  private static final Standby TWO = new Standby("two", 6002, 7002);

  @Test
  void a_cluster_follows_another_one_is_promoted_and_follows_it_again() {
    try (var started = new Started(Plans.read("first", ENVIRONMENT))) {
      MemberContainer node = started.member(NODE);
      reserveSlot(node);
      sql(node, REMOTE, "CREATE TABLE story (step int)");
      startAgent(node, ONE);
      await(node, "200 503 200 503 200", ONE);
      startAgent(node, TWO);
      await(node, "503 503 503 200 200", TWO);
      awaitStandby(node, REMOTE, "one");
      assertThat(sql(node, REMOTE, "SELECT active FROM pg_replication_slots")).isEqualTo("t");
      awaitStandby(node, ONE.server, "two");
      Started.eventually(() -> listed(node).equals("one Standby Leader, two Replica"));
      sql(node, REMOTE, "INSERT INTO story VALUES (1)");
      awaitSteps(node, TWO, "1");

      patronictl(node, "switchover second --leader one --candidate two --force");
      await(node, "200 503 200 503 200", TWO);
      await(node, "503 503 503 200 200", ONE);
      sql(node, REMOTE, "INSERT INTO story VALUES (2)");
      awaitSteps(node, ONE, "1 2");

      patronictl(node, "promote-cluster second --force");
      await(node, "503 200 200 503 200", TWO);
      sql(node, TWO.server, "INSERT INTO story VALUES (30)");
      awaitSteps(node, ONE, "1 2 30");
      sql(node, REMOTE, "INSERT INTO story VALUES (3)");

      patronictl(
          node,
          "demote-cluster second --host 127.0.0.1 --port 5432 --primary-slot-name second --force");
      awaitSteps(node, ONE, "1 2 3");
      awaitSteps(node, TWO, "1 2 3");
      Started.eventually(() -> listed(node).contains("Standby Leader"));
      System.out.println(patronictl(node, "list second"));
    }
  }

  /** The first of the hosts is a standby at first, and the primary later. */
  @Test
  void the_source_is_the_primary_among_several_hosts() {
    try (var started =
        new Started(Plans.read("first", ENVIRONMENT.replace("nodes: 1", "nodes: 2")))) {
      MemberContainer node = started.member(NODE);
      boolean leads = sql(node, REMOTE, "SELECT pg_is_in_recovery()").equals("f");
      List<String> hosts = leads ? List.of("node2", "node1") : List.of("node1", "node2");
      MemberContainer first = started.member(new NodeName(hosts.getFirst()));
      MemberContainer second = started.member(new NodeName(hosts.getLast()));
      sql(second, REMOTE, "CREATE TABLE story AS SELECT 1 AS step");
      String source = "{host: '" + String.join(",", hosts) + "', port: 5432}";
      startAgent(node, ONE, ONE.configuration().replace(SOURCE, source));
      awaitSteps(node, ONE, "1");
      awaitReceiver(second);

      ExecAnswer switched =
          bash(node, "patronictl switchover --force --candidate " + hosts.getFirst());
      assertThat(switched.output()).contains("Successfully");
      Started.eventually(() -> query(first, REMOTE, "INSERT INTO story VALUES (2)").ok());
      awaitSteps(node, ONE, "1 2");
      await(node, "200 503 200 503 200", ONE);
    }
  }

  @Test
  void a_cluster_follows_an_archive_and_archives_all_its_wal_before_a_demotion() {
    try (var started = new Started(Plans.read("first", ENVIRONMENT + "archive: on\n"))) {
      MemberContainer node = started.member(NODE);
      sql(node, REMOTE, "CREATE TABLE story AS SELECT 1 AS step");
      ExecAnswer backup =
          bash(
              node,
              "source /etc/ordeal/passwords; mkdir /tmp/archive; PGPASSWORD=$REPLICATOR"
                  + " pg_basebackup -h 127.0.0.1 -U replicator -c fast -D /tmp/backup");
      assertThat(backup.ok()).as(backup.describe()).isTrue();
      String configuration =
          ONE.configuration()
              .replace(
                  SOURCE,
                  "{restore_command: wal-archive get %f %p, create_replica_methods: [backup]}")
              .replace("16MB", "16MB, archive_mode: 'on', archive_command: cp %p /tmp/archive/%f")
              .replace(
                  "basebackup: [{checkpoint: fast}]",
                  "backup: {command: cp -a /tmp/backup/. /tmp/one/data, no_params: true}");
      startAgent(node, ONE, configuration);
      await(node, "200 503 200 503 200", ONE);
      sql(node, REMOTE, "INSERT INTO story VALUES (2)");
      sql(node, REMOTE, "SELECT pg_switch_wal()");
      awaitSteps(node, ONE, "1 2");

      patronictl(node, "promote-cluster second --force");
      await(node, "503 200 200 503 200", ONE);
      sql(node, ONE.server, "INSERT INTO story VALUES (3)");
      patronictl(node, "demote-cluster second --restore-command false --force");
      await(node, "200 503 200 503 200", ONE);

      String segment = sql(node, ONE.server, "SELECT redo_wal_file FROM pg_control_checkpoint()");
      assertThat(bash(node, "pg_waldump /tmp/archive/" + segment).output())
          .contains("CHECKPOINT_SHUTDOWN");
    }
  }

  private static void awaitReceiver(MemberContainer source) {
    String read = "SELECT count(*) FROM pg_stat_replication WHERE application_name = 'one'";
    Started.eventually(() -> sql(source, REMOTE, read).equals("1"));
  }

  /**
   * Creates the slot in the remote cluster, whose agent keeps it because its configuration names
   * it.
   */
  private static void reserveSlot(MemberContainer node) {
    ExecAnswer edited =
        bash(node, "patronictl edit-config --force --set slots.second.type=physical");
    assertThat(edited.ok()).as(edited.describe()).isTrue();
    Started.eventually(() -> {
      bash(node, "sleep 1.5");
      query(node, REMOTE, "SELECT pg_create_physical_replication_slot('second')");
      bash(node, "sleep 1.5");
      return sql(node, REMOTE, "SELECT slot_name FROM pg_replication_slots").equals("second");
    });
  }

  private static void startAgent(MemberContainer node, Standby standby) {
    startAgent(node, standby, standby.configuration());
  }

  private static void startAgent(MemberContainer node, Standby standby, String configuration) {
    String file = "/tmp/" + standby.name + "/agent.yml";
    String script =
        "umask 077; mkdir -p /tmp/%s; source /etc/ordeal/passwords; cat >%s <<YAML\n%s\nYAML\n"
            .formatted(standby.name, file, configuration);
    assertThat(bash(node, script).ok()).isTrue();
    node.execDetached("postgres", "bash", "-c", "exec agent " + file + " >" + file + ".log 2>&1");
  }

  /** Waits until the health checks of {@code standby} answer with {@code codes}. */
  private static void await(MemberContainer node, String codes, Standby standby) {
    String ask =
        Stream.of("standby-leader", "primary", "leader", "replica", "read-only")
            .map(path -> "http://127.0.0.1:" + standby.rest + "/" + path)
            .collect(Collectors.joining(" "));
    Started.eventually(() -> bash(node, PYTHON.formatted(ask)).output().strip().equals(codes));
  }

  private static final String PYTHON =
      """
      for url in %s; do
        python3 -c 'import sys, http.client, urllib.parse as u
      a = u.urlparse(sys.argv[1]); c = http.client.HTTPConnection(a.netloc, timeout=3)
      c.request("GET", a.path); print(c.getresponse().status, end=" ")' $url
      done
      """;

  private static void awaitSteps(MemberContainer node, Standby standby, String steps) {
    String read = "SELECT string_agg(step::text, ' ' ORDER BY step) FROM story";
    Started.eventually(() -> query(node, standby.server, read).output().strip().equals(steps));
  }

  /** A replica serves reads before it streams. */
  private static void awaitStandby(MemberContainer node, int port, String name) {
    String read = "SELECT application_name FROM pg_stat_replication";
    Started.eventually(() -> sql(node, port, read).equals(name));
  }

  private static String listed(MemberContainer node) {
    List<String> lines = patronictl(node, "list second -f tsv").lines().skip(1).toList();
    return lines.stream()
        .map(line -> line.split("\t", -1))
        .map(fields -> fields[1] + " " + fields[3])
        .collect(Collectors.joining(", "));
  }

  private static String patronictl(MemberContainer node, String words) {
    ExecAnswer answer =
        bash(node, "COLUMNS=200 PATRONICTL_CONFIG_FILE=/tmp/one/agent.yml patronictl " + words);
    assertThat(answer.ok()).as(words + ": " + answer.describe()).isTrue();
    return answer.output();
  }

  private static String sql(MemberContainer node, int port, String statement) {
    ExecAnswer answer = query(node, port, statement);
    assertThat(answer.ok()).as(statement + ": " + answer.describe()).isTrue();
    return answer.output().strip();
  }

  private static ExecAnswer query(MemberContainer node, int port, String statement) {
    return bash(
        node,
        "source /etc/ordeal/passwords; PGPASSWORD=$POSTGRES psql -h 127.0.0.1 -p "
            + port
            + " -U postgres -XAtqc \""
            + statement
            + "\" ordeal");
  }

  private static ExecAnswer bash(MemberContainer node, String script) {
    return node.exec("postgres", LIMIT, "bash", "-c", script);
  }
}
