package dev.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.plan.KeptPasswords;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each of these must end before anything connects to the cluster or runs a command. */
class DrillGuardsTest {
  @TempDir private Path folder;
  private ServerSocketChannel cluster;
  private Path environment;

  @BeforeEach
  void describeCluster() throws IOException {
    cluster =
        ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    cluster.configureBlocking(false);
    environment =
        Files.writeString(
            folder.resolve("shop.yaml"),
            """
            existing:
              cluster: shop
              writes: postgresql://app@ADDRESS/shop
              members:
                db1: { postgresql: ADDRESS, rest-api: http://ADDRESS }
                db2: { postgresql: ADDRESS, rest-api: http://ADDRESS }
              faults:
                stop: { run: touch touched, undo: touch touched }
                kill-server: { run: touch touched, undo: touch touched }
                power-off: systemd
                freeze: systemd
                cut-replication: systemd
            """
                .replace("ADDRESS", "127.0.0.1:" + cluster.socket().getLocalPort()));
  }

  @AfterEach
  void nothing_was_touched() throws IOException {
    try (var listener = cluster) {
      assertThat(listener.accept()).isNull();
    }
    assertThat(folder.resolve("touched")).doesNotExist();
  }

  @Test
  void without_the_name_of_the_cluster_only_the_plan_is_printed() throws IOException {
    for (String option : List.of("--seed=1", "--confirm=depot")) {
      var called =
          refused(
              "add --confirm shop",
              "trials",
              scenario("stop: leader"),
              "--count=3",
              "--environment=" + environment,
              option);
      assertThat(called.output())
          .contains("3 faults in 3 runs", "3 x stop: agent and server are stopped");
    }
    refused("add --confirm shop", "run", scenario("stop: leader"), "--environment=" + environment);
    refused("add --confirm shop", "assess", environment.toString(), "--runs=" + folder);
    assertThat(
            refused(
                    "--confirm",
                    "run",
                    scenario("stop: every-node"),
                    "--environment=" + environment)
                .output())
        .contains("2 faults in 1 run");
    refused(
        "add --confirm shop",
        "certify",
        scenario("stop: leader"),
        "--environment=" + environment,
        "--promise=writes-out: { at-most: 30s, in: 90% }",
        "--key=" + folder + "/key.pem",
        "--folder=" + folder + "/certification");
    refused(
        "with --confirm",
        "compare",
        scenario("stop: leader"),
        "--environment=" + environment,
        "--runs=" + folder);
  }

  @Test
  void commands_come_neither_from_a_scenario_nor_from_a_kept_copy() throws IOException {
    refused("only from the command line", "run", scenario("stop: leader"), "--confirm=shop");
    Files.writeString(environment, KeptPasswords.removedFrom(Files.readString(environment)));
    assertThat(environment).content().doesNotContain("touch");
    refused(
        "cannot start a drill",
        "run",
        scenario("stop: leader"),
        "--environment=" + environment,
        "--confirm=shop");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          switchover: {}                         | does not allow `switchover`
          pause: { agent: leader }               | does not allow `freeze-agent`
          sql: { on: leader, run: select 1 }     | is refused
          exec: { on: leader, run: ls }          | is refused
          delete-keys: all                       | is refused
          promote-server: db2                    | is refused
          wipe: db2                              | is refused
          reinitialize: db2                      | is refused
          reconfigure: { ttl: 40 }               | is refused
          cut: { between: db1, and: clients, by: silence } | is refused
          """)
  void other_steps_are_refused(String step, String message) throws IOException {
    refused(message, "run", scenario(step), "--environment=" + environment, "--confirm=shop");
  }

  @ParameterizedTest
  @CsvSource({"long-sessions", "idle-clients"})
  void clients_beyond_the_budget_of_connections_are_refused(String key) throws IOException {
    Path file = Path.of(scenario("stop: leader"));
    Files.writeString(file, Files.readString(file).replace("50/s", "50/s, " + key + ": 20"));
    refused(
        "`" + key + "` is refused on a cluster that already runs",
        "run",
        file.toString(),
        "--environment=" + environment,
        "--confirm=shop");
  }

  @Test
  void a_password_in_the_file_is_refused_and_not_repeated() throws IOException {
    Files.writeString(environment, Files.readString(environment).replace("app@", "app:made-up@"));
    assertThat(refused("3:11: the URL has a password", "undo", environment.toString()).error())
        .doesNotContain("made-up");
  }

  @Test
  void a_drill_that_is_built_to_lose_commits_needs_its_own_consent() throws IOException {
    String file =
        scenario(
            "cut: { between: leader, and: every-replica, services: postgresql, by: silence }, stop:"
                + " leader");
    for (String option : List.of("--seed=1", "--confirm-data-loss=depot")) {
      refused(
          "--confirm-data-loss shop",
          "run",
          file,
          "--environment=" + environment,
          "--confirm=shop",
          option);
    }
    assertThat(
            refused(
                    "add --confirm shop",
                    "assess",
                    environment.toString(),
                    "--quick",
                    "--runs=" + folder)
                .output())
        .doesNotContain("x cut-replication");
    assertThat(
            refused(
                    "add --confirm shop",
                    "assess",
                    environment.toString(),
                    "--quick",
                    "--runs=" + folder,
                    "--confirm-data-loss=shop")
                .output())
        .contains("x cut-replication");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          pause: leader                                                      | --confirm-data-loss shop
          pause: db2                                                         | --confirm-data-loss shop
          stop: every-replica, wait: 9s, power-off: leader                   | --confirm-data-loss shop
          { pause: any-replica, for: 9s }, wait: 5s, kill: { server: leader } | --confirm-data-loss shop
          stop: db1, start: db2, stop: db2                                   | --confirm-data-loss shop
          pause: any-replica                                                 | to run this drill
          { pause: any-replica, for: 4s }, wait: 5s, stop: leader            | to run this drill
          stop: leader, start: the-stopped, stop: leader                     | to run this drill
          stop: db1, start: db1, stop: db2, heal: everything, stop: db1      | to run this drill
          kill: { server: leader }, stop: leader                             | to run this drill
          """)
  void on_an_asynchronous_cluster_a_frozen_leader_and_overlapping_faults_need_it_too(
      String steps, String message) throws IOException {
    refused(message, "run", scenario(steps), "--environment=" + environment);
  }

  @Test
  void undo_does_not_vouch_for_a_drill_that_ran_elsewhere() throws IOException {
    String unused = folder.getFileName().toString();
    Files.writeString(
        environment, Files.readString(environment).replace("cluster: shop", "cluster: " + unused));
    var called = Called.with("undo", environment.toString());
    assertThat(called.output()).contains("No drill of `" + unused + "` is recorded");
    assertThat(called.exitCode()).isEqualTo(3);
  }

  @Test
  void the_file_must_allow_checks_of_the_identity_and_of_the_store() throws IOException {
    refused(
        "`existing.system-identifier`",
        "run",
        scenario("stop: leader"),
        "--environment=" + environment,
        "--confirm=shop");
    Files.writeString(environment, "  system-identifier: \"1\"\n", StandardOpenOption.APPEND);
    refused(
        "`existing.store-health`",
        "run",
        scenario("power-off: leader"),
        "--environment=" + environment,
        "--confirm=shop");
  }

  private static Called refused(String message, String... arguments) {
    var called = Called.with(arguments);
    assertThat(called.error()).hasLineCount(1).contains(message);
    assertThat(called.exitCode()).isEqualTo(2);
    return called;
  }

  private String scenario(String step) throws IOException {
    return Files.writeString(
            folder.resolve("s.yaml"),
            "{ scenario: s, environment: shop, workload: { writes: 50/s }, steps: [%s], promises: { leaders-at-once: { at-most: 1 } } }"
                .formatted(step))
        .toString();
  }
}
