package dev.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordeal.certificate.SigningKey;
import dev.ordeal.simulation.Rotation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Three hosts with systemd and Debian's Patroni, etcd, HAProxy and keepalived, which Ordeal reaches
 * by SSH and their ports.
 */
@Tag("container")
@Tag("full")
@Tag("alone")
class DrillIT {
  private static final String PASSWORD = "made-up-for-the-application";
  private static final Duration RECOVERY = Duration.ofMinutes(3);
  private static final List<String> FAULTS =
      List.of(
          "power-off: any-replica",
          "kill: any-replica",
          "stop: any-replica",
          "pause: any-replica",
          "pause: { agent: any-replica }",
          "kill: { server: any-replica }",
          "cut: { between: any-replica, and: everything-else, by: silence }",
          "cut: { between: leader, and: every-replica, services: postgresql, by: silence }");

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private static Path folder;

  private static TestHosts hosts;
  private static String adopted;
  private static String dump;

  @BeforeAll
  static void start() throws Exception {
    hosts = new TestHosts();
    TestHosts.local(
        "docker",
        "build",
        "--network=host",
        "--tag=ordeal-test/host:local",
        System.getProperty("ordeal.home") + "/scenarios/src/test/resources/hosts");
    TestHosts.local("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", folder + "/key");
    for (int number = 1; number <= 3; number++) {
      hosts.start(
          number,
          "--cgroupns=private",
          "--cap-add=SYS_ADMIN",
          "--cap-add=NET_ADMIN",
          "--cap-add=SYS_PTRACE",
          "--security-opt=apparmor=unconfined",
          // A former holder of the virtual address would forward its packets, and hide stale ARP.
          "--sysctl=net.ipv4.ip_forward=0",
          "--tmpfs=/run",
          "--tmpfs=/run/lock",
          "ordeal-test/host:local",
          "" + number,
          hosts.address(1).replaceFirst("\\.1$", ""),
          Files.readString(folder.resolve("key.pub")));
    }
    awaitHealth();
    superuser(
        "psql -c \"create user app password '%s'; grant create on schema public to app; grant execute on function pg_switch_wal, pg_create_restore_point to app; set role app; create table append as select 1; create table register as select 2; create table probe as select 3\""
            .formatted(PASSWORD));
    dump = dump();
    ordeal(
        0,
        "adopt",
        "http://" + hosts.address(11) + ":8008",
        "--writes=postgresql://app@" + hosts.address(100) + ":5000/postgres");
    adopted =
        Files.readString(folder.resolve("environment.yaml"))
            .replace(
                "[ssh]",
                "[ssh, -Fnone, -ikey, -ldrill, -oIdentityAgent=none, -oUserKnownHostsFile=known,"
                    + " -oStrictHostKeyChecking=accept-new]")
            .replaceFirst(
                "# store-health: .*",
                "store-health: [http://%s:2379/health, http://%s:2379/health, http://%s:2379/health]"
                    .formatted(hosts.address(11), hosts.address(12), hosts.address(13)));
  }

  @AfterAll
  static void stop() {
    hosts.close();
  }

  @AfterEach
  void nothing_remains() throws Exception {
    awaitHealth();
    assertThat(dump()).isEqualTo(dump);
    assertThat(new ProcessBuilder("grep", "-rq", PASSWORD, folder.toString()).start().waitFor())
        .as("no file has the password")
        .isOne();
  }

  @Test
  void a_quick_assessment_gives_a_record_that_verifies() throws Exception {
    allow();
    String output =
        ordeal(
            1,
            "assess",
            "environment.yaml",
            "--quick",
            "--rpo=0",
            "--confirm=shop",
            "--key=signer.pem");
    // The cluster is synchronous, but not strict.
    assertThat(output)
        .contains("missed by the settings, although no run failed", "non-strict-replication");
    String record = output.replaceFirst("(?s).*drill record: (\\S+).*", "$1");
    assertThat(
            ordeal(
                0,
                "verify",
                record,
                "--key=" + SigningKey.publicFile(folder.resolve("signer.pem"))))
        .contains("power-off db", "4 of 4 runs", "genuine");
  }

  @Test
  void a_certificate_of_a_drill_verifies_and_has_no_command() throws Exception {
    allow();
    ordeal(
        0,
        "certify",
        "server-crashes",
        "--promise=writes-out: { at-most: 60s, in: 50% }",
        "--confidence=80%",
        "--environment=environment.yaml",
        "--confirm=shop",
        "--key=signer.pem",
        "--seed=1",
        "--folder=certification");

    assertThat(folder.resolve("certification/certificate.html"))
        .content()
        .contains("an existing cluster")
        .doesNotContain("IdentityAgent");
    assertThat(ordeal(0, "verify", "certification/certificate.html", "--key=signer.pub"))
        .contains("3 of 3 kept runs");
    try (var runs = Files.list(folder.resolve("certification/evidence"))) {
      assertThat(runs.findFirst().orElseThrow().resolve("page.html"))
          .content()
          .contains("On an existing cluster");
    }
  }

  @Test
  void the_users_backup_and_alerts_are_judged_after_a_failover() throws Exception {
    String home = System.getProperty("ordeal.home");
    TestHosts.local(home + "/docker/store-image", "prometheus");
    hosts.start(
        4,
        "--entrypoint=sh",
        "--env=RULES=" + Files.readString(Path.of(home, "scenarios/library/alerts/rules.yml")),
        "--env=SETTINGS={ global: { scrape_interval: 1s, evaluation_interval: 1s }, rule_files: [rules], scrape_configs: [{ job_name: patroni, honor_labels: true, static_configs: [{ targets: ['%s:8008', '%s:8008', '%s:8008'], labels: { scope: shop } }] }] }"
            .formatted(hosts.address(11), hosts.address(12), hosts.address(13)),
        "ordeal/prometheus:local",
        "-c",
        "cd /tmp; printenv RULES >rules; printenv SETTINGS >settings; exec prometheus"
            + " --config.file=settings --storage.tsdb.path=series");
    hosts.on(3, "postgres", "bash /boot/backup take " + hosts.address(100));
    try {
      allowRestore(
          "ssh -Fnone -ikey -ldrill -oIdentityAgent=none -oUserKnownHostsFile=known -oStrictHostKeyChecking=accept-new %s sudo -u postgres bash /boot/backup restore $ORDEAL_RESTORE_POINT"
              .formatted(hosts.address(13)));
      String output =
          ordeal(
              0,
              run(
                  """
                  alerts: { prometheus: 'http://%s:9090', matching: { scope: shop } }
                  steps:
                    - restore-point: before
                    - after: 1s
                      kill: leader
                    - expect: { writes: flowing }
                      within: 60s
                  promises:
                    backup-restores: { to: [before, latest], query: select count(*) from append, result: "1" }
                    alert-fires: { alert: AgentDown, within: 30s }
                    alerts-resolve: { within: 60s }
                  """
                      .formatted(hosts.address(14))));

      assertThat(output)
          .contains("replaces the server at", "restore time", "time to alert", "1 held");
    } finally {
      hosts.on(3, "postgres", "bash /boot/backup remove");
    }
  }

  @Test
  void the_output_of_a_failed_restore_is_shown_but_not_stored() throws Exception {
    allowRestore("echo signature-$((6 * 7)); exit 1");

    assertThat(ordeal(1, run("steps: [wait: 1s]\npromises: { backup-restores: {} }")))
        .contains("broken: backup-restores", "signature-42");
    assertThat(
            new ProcessBuilder("grep", "-rq", "signature-42", folder + "/restores")
                .start()
                .waitFor())
        .isOne();
  }

  private static void allowRestore(String command) throws IOException {
    allow(
        "existing:\n",
        "existing:\n  restore: { run: '%s', server: 'postgresql://app@%s:5433/postgres', limit: 1m }\n"
            .formatted(command, hosts.address(13)));
  }

  private static String[] run(String keys) throws IOException {
    Files.writeString(
        folder.resolve("s.yaml"),
        "scenario: s\nenvironment: environment.yaml\nworkload: { writes: 50/s }\n" + keys);
    return new String[] {
      "run",
      "s.yaml",
      "--environment=environment.yaml",
      "--confirm=shop",
      "--confirm-data-loss=shop",
      "--key=signer.pem",
      "--runs=restores"
    };
  }

  /** Each run of the full tier has every fault in one of the next two tests. */
  static List<String> faultsBeforeKill() {
    return Rotation.of(FAULTS, FAULTS.size() / 2);
  }

  static List<String> faultsWithoutSsh() {
    return Rotation.of(FAULTS.reversed(), FAULTS.size() / 2);
  }

  @ParameterizedTest
  @MethodSource("faultsBeforeKill")
  void the_hosts_heal_by_the_deadline_if_ordeal_is_killed(String step) throws Exception {
    allow("deadline: 5m", "deadline: 8s");
    try (var ordeal = process(drill(step + ", wait: 10m"))) {
      await()
          .atMost(RECOVERY)
          .untilAsserted(() ->
              assertThat(newestEvents())
                  .as(ordeal.printed())
                  .contains("SEEN_TO_BITE")
                  .doesNotContain("RunEnded"));
      ordeal.kill();
    }
    await().atMost(Duration.ofSeconds(8 + 4)).untilAsserted(DrillIT::assertNoFault);
    awaitHealth();
    assertThat(ordeal(2, drill(step))).contains("an earlier drill has left");
    assertThat(ordeal(0, "undo", "environment.yaml")).contains("undone: the tables");
  }

  @ParameterizedTest
  @MethodSource("faultsWithoutSsh")
  void the_hosts_heal_by_the_deadline_if_ssh_is_lost(String step) throws Exception {
    Files.writeString(folder.resolve("no-undo"), "sed -u '/^undo$/Q' | \"$@\"; exit 255");
    allow("deadline: 5m", "deadline: 8s", "[ssh,", "[sh, no-undo, ssh,");
    assertThat(ordeal(3, drill(step))).contains("could not undo `", "ordeal undo");
    await().atMost(Duration.ofSeconds(8 + 4)).untilAsserted(DrillIT::assertNoFault);
    awaitHealth();
    allow();
    ordeal(0, "undo", "environment.yaml");
  }

  @ParameterizedTest
  @CsvSource({"exit 7, status 7", "sleep 60, did not end within"})
  void no_fault_follows_a_command_that_fails_or_hangs(String command, String message)
      throws Exception {
    Files.deleteIfExists(folder.resolve("calls"));
    allow(
        "stop: systemd",
        "stop: { run: 'echo run >>calls; " + command + "', undo: 'echo undo >>calls' }",
        "deadline: 5m",
        "command-limit: 2s");
    assertThat(ordeal(3, drill("stop: db1, stop: db2")))
        .contains("The drill was ended: `stop` on db1 failed", message);
    assertThat(folder.resolve("calls")).content().startsWith("run\nundo").containsOnlyOnce("run");
    assertThat(ordeal(0, "undo", "environment.yaml").contains("undone"))
        .isEqualTo(command.startsWith("sleep"));
  }

  @Test
  void no_fault_begins_in_another_or_a_degraded_cluster_or_with_a_wrong_login() throws Exception {
    allow("identifier: \"", "identifier: \"1");
    assertThat(ordeal(2, drill("stop: leader"))).contains("belongs to another cluster");
    allow("//app@", "//postgres@");
    assertThat(ordeal(2, drill("stop: leader"))).contains("password authentication failed");
    allow();
    hosts.on(2, "root", "systemctl stop patroni");
    assertThat(ordeal(2, drill("stop: leader"))).containsPattern("not healthy|could not connect");
    assertThat(newestEvents()).doesNotContain("FaultMarked");
    hosts.on(2, "root", "systemctl start patroni");
  }

  @Test
  void no_fault_begins_while_a_member_of_the_store_is_down() throws Exception {
    allow();
    hosts.on(3, "root", "systemctl stop etcd");
    try {
      assertThat(ordeal(2, drill("power-off: db1"))).contains("not healthy", "store");
      assertThat(newestEvents()).doesNotContain("FaultMarked");
    } finally {
      hosts.on(3, "root", "systemctl start etcd");
    }
  }

  /** Switches every fault on, and replaces pairs of old and new text. */
  private static void allow(String... replacements) throws IOException {
    String text =
        adopted.replace("switchover: off", "switchover: on").replace(": off", ": systemd");
    for (int i = 0; i < replacements.length; i += 2) {
      text = text.replace(replacements[i], replacements[i + 1]);
    }
    Files.writeString(folder.resolve("environment.yaml"), text);
  }

  private static String[] drill(String steps) throws Exception {
    TestHosts.local("rm", "-rf", folder + "/latest");
    Files.writeString(
        folder.resolve("s.yaml"),
        "{ scenario: s, environment: three-nodes, offset: none, warm-up: 1s, workload: { writes: 50/s }, steps: [%s], promises: { leaders-at-once: { at-most: 1 } } }"
            .formatted(steps));
    return new String[] {
      "trials",
      "s.yaml",
      "--count=2",
      "--confirm-data-loss=shop",
      "--environment=environment.yaml",
      "--confirm=shop",
      "--key=signer.pem",
      "--runs=latest"
    };
  }

  private static String newestEvents() throws IOException {
    try (var files = Files.walk(Files.createDirectories(folder.resolve("latest")))) {
      Optional<Path> events = files.filter(file -> file.endsWith("events.jsonl")).findFirst();
      return events.isEmpty()
          ? ""
          : Files.readString(events.get())
              .lines()
              .filter(line -> line.contains("FaultMarked") || line.contains("RunEnded"))
              .collect(Collectors.joining("\n"));
    }
  }

  private static CommandLineProcess process(String... arguments) throws IOException {
    return CommandLineProcess.start(
        folder,
        Map.of(
            "PGPASSWORD",
            PASSWORD,
            "XDG_STATE_HOME",
            folder + "/state",
            "DOCKER_HOST",
            "unix://" + folder + "/no-engine"),
        arguments);
  }

  private static String ordeal(int exitCode, String... arguments) throws Exception {
    try (var ordeal = process(arguments)) {
      assertThat(ordeal.await(TestHosts.LIMIT)).as(ordeal.printed()).isEqualTo(exitCode);
      return ordeal.printed();
    }
  }

  private static String superuser(String command) {
    return hosts.on(
        1,
        "postgres",
        "export PGHOST=%s PGPORT=5000 PGCONNECT_TIMEOUT=3 PGPASSWORD=made-up-for-hosts; %s"
            .formatted(hosts.address(100), command));
  }

  private static String dump() {
    return superuser("pg_dump").replaceAll("restrict \\w+", "");
  }

  private static void assertNoFault() {
    for (int number = 1; number <= 3; number++) {
      assertThat(
              hosts.on(
                  number,
                  "root",
                  "systemctl is-active patroni; nft list tables; ls /run; grep -hs ^State"
                      + " /proc/*/status || true"))
          .doesNotContain("ordeal_", "stopped");
    }
  }

  private static void awaitHealth() {
    await()
        .atMost(RECOVERY)
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofSeconds(1))
        .untilAsserted(() ->
            assertThat(
                    superuser(
                        "psql -Atc \"select sync_state from pg_stat_replication where state ="
                            + " 'streaming' order by 1\""))
                .isEqualTo("async\nsync"));
    assertNoFault();
  }
}
