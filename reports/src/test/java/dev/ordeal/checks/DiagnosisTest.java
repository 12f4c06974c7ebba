package dev.ordeal.checks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.evidence.ClientOutcome;
import dev.ordeal.evidence.CommitResult;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.EventCodec;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.evidence.EvidenceBuilder;
import dev.ordeal.evidence.Reach;
import dev.ordeal.evidence.RunFolder;
import dev.ordeal.evidence.StoredJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** In these runs node1 is the leader, and a promise is broken from 10 s to 13 s. */
class DiagnosisTest {
  private static final long FROM = 10_000_000_000L;
  private static final long TO = 13_000_000_000L;
  private static final String UNKNOWN = "The evidence does not show which part failed";

  @TempDir Path folder;

  private static EvidenceBuilder leader(CommitResult result) {
    return new EvidenceBuilder()
        .leader(1, "node1")
        .commits("node1", 10_000, 13_000, result, 1)
        .ended(14_000);
  }

  private static EvidenceBuilder clientsFail(boolean isRouted) {
    return leader(CommitResult.COMMITTED)
        .failing(10_000, 13_000, 100, ClientOutcome.DEFINITE)
        .routed("node1", 10_000, 13_000, isRouted);
  }

  private static EvidenceBuilder store(EvidenceBuilder run, Reach reach) {
    List.of("etcd1", "etcd2", "etcd3")
        .forEach(member -> run.add(new Event.StoreProbe(FROM, FROM, member, reach)));
    return run;
  }

  /** Each line begins with its second, in two digits. */
  private void log(String member, String... lines) throws IOException {
    Files.write(
        Files.createDirectories(folder.resolve("logs")).resolve(member + ".log"),
        Stream.of(lines)
            .map(line -> "2026-01-01T00:00:" + line.replaceFirst(" ", ".5Z "))
            .toList());
  }

  /** Stores the run and reads it again, as {@code judge} does. */
  private String diagnosis(EvidenceBuilder run, String... nodes) throws IOException {
    Evidence evidence = run.build();
    var stored = new RunFolder(folder);
    Files.writeString(stored.description(), StoredJson.LINES.writeValueAsString(evidence.run()));
    Files.write(stored.events(), evidence.events().stream().map(EventCodec::line).toList());
    var broken =
        new Verdict(
            "own",
            "",
            Outcome.FAIL,
            "Broken.",
            List.of(new Witness("", List.of(nodes), FROM, TO)),
            List.of());
    var held = new Verdict("other", "", Outcome.PASS, "Held.", broken.witnesses(), List.of());
    List<Verdict> verdicts =
        Diagnosis.addTo(List.of(broken, held), stored.read(), "shop", List.of());
    assertThat(verdicts.getLast()).isEqualTo(held);
    return verdicts.getFirst().words();
  }

  @Test
  void a_server_that_does_not_stream_is_quoted_with_the_rewind_that_failed_earlier()
      throws IOException {
    log(
        "node2",
        "01 pg_basebackup: error: before the server last worked",
        "05 00:00:05,500 INFO:  stderr=pg_rewind: error: could not open file \".s.PGSQL.5432\"",
        "06 UTC [7] FATAL:  highest timeline 1 is behind",
        "10 UTC [8] FATAL:  the database system is starting up",
        "10 UTC [8] FATAL:  the database system is starting up",
        "10 UTC [9] ERROR:  only once",
        "11 UTC [10] FATAL:  highest timeline 2 is behind",
        "12 UTC [11] FATAL:  highest timeline 3 is behind");
    var run =
        leader(CommitResult.COMMITTED)
            .server("node2", 2_000, 3_000, "REPLICA", 1, true)
            .server("node2", 9_000, 13_000, "REPLICA", 1, false);

    assertThat(diagnosis(run, "node2"))
        .isEqualTo(
            "Broken. Failed part: the server of node2; it did not stream. node2 logged once:"
                + " “pg_rewind: error: could not open file \".s.PGSQL.5432\"”. node2 logged 2"
                + " times: “FATAL: highest timeline 2 is behind”.");
    assertThat(diagnosis(run)).as("a violation that does not concern it").contains(UNKNOWN);
  }

  @Test
  void an_agent_without_a_session_is_told_from_a_store_that_is_down() throws IOException {
    log("node1", "10 UTC [9] ERROR:  read-only transaction", "11 00:00:11,500 WARNING: no session");
    log(
        "etcd2",
        "11 {\"level\":\"warn\",\"ts\":\"0\",\"msg\":\"failed to save\",\"error\":\"no space\"}");
    var run =
        leader(CommitResult.READ_ONLY)
            .leader(10_000, "")
            .leader(13_000, "node1")
            .replicaStatus("node1", 10_000, 13_000, 200);

    assertThat(diagnosis(run)).as("without samples of the store").contains(UNKNOWN);
    assertThat(diagnosis(store(run, Reach.ANSWERED)))
        .contains("the agent of node1;", "“WARNING: no session”");
    assertThat(diagnosis(store(run, Reach.FAILED)))
        .contains("the store;", "etcd2 logged once: “failed to save: no space”");
  }

  @Test
  void a_new_leader_is_not_blamed_for_the_usual_time_of_its_promotion() throws IOException {
    assertThat(diagnosis(promotedAt(11_500))).contains(UNKNOWN);
    assertThat(diagnosis(promotedAt(12_900)))
        .contains("the server of node2; it was the leader, but read-only");
  }

  private static EvidenceBuilder promotedAt(long millis) {
    return new EvidenceBuilder()
        .leader(1, "node1")
        .leader(10_000, "node2")
        .commits("node2", 9_000, millis - 20, CommitResult.READ_ONLY, 1)
        .commits("node2", millis, 13_000, CommitResult.COMMITTED, 2)
        .ended(14_000);
  }

  @Test
  void a_proxy_is_not_blamed_for_following_the_agent() throws IOException {
    log("proxy1", "10 [WARNING]  (8) : Server primary/node1 is DOWN, reason: Layer7 timeout");

    assertThat(diagnosis(clientsFail(false).replicaStatus("node1", 10_000, 13_000, 503)))
        .contains("the proxy proxy1;", "Layer7 timeout");
    assertThat(diagnosis(clientsFail(false).replicaStatus("node1", 10_000, 13_000, 200)))
        .contains("the agent of node1;", "The run has no log of it.");
  }

  @Test
  void a_standby_in_the_primary_backend_explains_only_failed_writes() throws IOException {
    var run =
        leader(CommitResult.COMMITTED)
            .appends("node1", 10_200, 13_000, 100, 1)
            .routed("node2", 10_000, 13_000, true)
            .replicaStatus("node2", 10_000, 13_000, 200);

    assertThat(diagnosis(run)).contains(UNKNOWN);
    assertThat(diagnosis(run.failing(10_000, 10_200, 100, ClientOutcome.DEFINITE)))
        .contains("the proxy proxy1; it kept node2 in its primary backend");
  }

  @Test
  void swapped_backends_are_named() throws IOException {
    var reads = new Event.ProxySample(FROM, "proxy1", Event.REPLICAS, "node1", true, 0, 0);

    assertThat(diagnosis(clientsFail(false).add(reads)))
        .contains("the proxy proxy1; it sent reads but no writes to node1");
  }

  @Test
  void a_pooler_is_named_only_if_there_is_one_and_a_log_shows_its_failure() throws IOException {
    var pooled =
        clientsFail(true).run(run -> run.withVersions(new TreeMap<>(Map.of("pgbouncer", "1"))));
    assertThat(diagnosis(pooled)).contains(UNKNOWN);

    String refused =
        "11 10.0.0.2:57072 [01/Jan/2026:00:00:11.500] primary primary/node1 1/-1/0 0 SC 8/1/0/0/0"
            + " 0/0";
    log("proxy1", refused, refused);

    assertThat(diagnosis(pooled))
        .contains("the pooler of node1;", "2 times: “primary/node1 1/-1/0 0 SC");
    assertThat(diagnosis(clientsFail(true))).contains(UNKNOWN);
    assertThat(diagnosis(pooled.fault(9_000, 13_000, 1, "cut", "link proxy1->node1:6432")))
        .contains(UNKNOWN);
  }

  @Test
  void the_application_is_named_only_if_other_clients_were_served() throws IOException {
    log("shop", "11 psycopg2.InterfaceError: connection already closed");
    var run = ApplicationRuns.calls(leader(CommitResult.COMMITTED), at -> at >= 10_000);

    assertThat(diagnosis(run)).contains(UNKNOWN, "add `writes`");
    assertThat(diagnosis(run.appends("node1", 10_000, 13_000, 100, 1)))
        .contains("the application;", "“psycopg2.InterfaceError: connection already closed”");
  }

  @Test
  void an_error_in_a_log_alone_blames_nobody() throws IOException {
    log("node1", "11 ERROR: unrelated", "12 ERROR: unrelated");

    assertThat(diagnosis(leader(CommitResult.COMMITTED))).isEqualTo("Broken. " + UNKNOWN + ".");
    assertThat(diagnosis(new EvidenceBuilder().leader(1, "node1").ended(14_000))).contains(UNKNOWN);
  }
}
