package dev.ordeal.cli.commands;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.certificate.Certification;
import dev.ordeal.certificate.Certification.InEveryTrial;
import dev.ordeal.certificate.Certification.Objective;
import dev.ordeal.certificate.Certification.Result;
import dev.ordeal.certificate.Distribution;
import dev.ordeal.certificate.FileKind;
import dev.ordeal.certificate.KeptEvidence;
import dev.ordeal.certificate.Promise;
import dev.ordeal.certificate.SignedCertificate;
import dev.ordeal.certificate.SigningKey;
import dev.ordeal.certificate.Tested;
import dev.ordeal.certificate.TestedFile;
import dev.ordeal.certificate.TrialRecord;
import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.WritesOut;
import dev.ordeal.cli.Called;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.evidence.RunDescription;
import dev.ordeal.evidence.RunFolder;
import dev.ordeal.safety.Found;
import dev.ordeal.safety.Safety;
import dev.ordeal.safety.SafetyDetails;
import dev.ordeal.terminal.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code verify} on a certificate of one simulated trial, with its evidence and its scenario. */
class VerifyCommandTest {
  private static final String SCENARIO =
      """
      scenario: the server crashes
      environment: three-nodes
      workload: { writes: 50/s }
      steps:
        - kill: { server: leader }
        - expect: { writes: flowing }
          within: 30s
      promises:
        writes-out: { at-most: 10ms }
        leaders-at-once: { at-most: 1 }
      """;
  private static final Instant LATER = Instant.parse("2999-01-01T00:00:00Z");

  @TempDir static Path played;
  private static Evidence evidence;

  @TempDir Path folder;
  private SigningKey key;
  private Path run;

  @BeforeAll
  static void play() throws IOException {
    Path scenario = Files.writeString(played.resolve("crash.yaml"), SCENARIO);
    Path runs = played.resolve("runs");
    Called.with("run", "" + scenario, "--world", "simulated", "--seed", "7", "--runs", "" + runs);
    try (var folders = Files.list(runs)) {
      Files.move(folders.findFirst().orElseThrow(), played.resolve("run"));
    }
    evidence = new RunFolder(played.resolve("run")).read();
  }

  @BeforeEach
  void copyRun() throws IOException {
    run = folder.resolve("evidence/crash-7");
    try (var files = Files.walk(played.resolve("run"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Path copy = run.resolve(played.resolve("run").relativize(file).toString());
        Files.createDirectories(copy.getParent());
        Files.copy(file, copy);
      }
    }
    Files.writeString(folder.resolve("crash.yaml"), SCENARIO);
    key = SigningKey.at(folder.resolve("key.pem"));
  }

  /** The bound of the certificate is another than that of the scenario, as with `certify`. */
  private Certification certification(Result result, Instant validUntil) {
    boolean isRefuted = result == Result.REFUTED;
    boolean isBlind = result == Result.NOT_SHOWN;
    var writesOut =
        isRefuted
            ? new Promise("crash", "writes-out", "{ at-most: 10ms }", "at most 10 ms", "s")
            : new Promise("crash", "writes-out", "{ at-most: 20s }", "at most 20 s", "s");
    var leaders = new Promise("crash", "leaders-at-once", "{ at-most: 1 }", "at most 1", "1");
    Outcome outcome = isRefuted ? Outcome.FAIL : isBlind ? Outcome.INCONCLUSIVE : Outcome.PASS;
    OptionalDouble seconds =
        Found.of(new WritesOut(Duration.ofSeconds(20)).judge(evidence)).value();
    var found = new TreeMap<String, Found>();
    found.put("writes-out", new Found(outcome, seconds));
    found.put("leaders-at-once", new Found(Outcome.PASS, OptionalDouble.of(1)));
    var distribution =
        new Distribution(isRefuted ? 0.01 : 20, seconds.orElseThrow(), List.of(), Optional.empty());
    RunDescription described = evidence.run();
    return new Certification(
        1,
        "Crashes",
        Instant.parse("2026-12-22T08:00:00Z"),
        Instant.parse("2026-12-22T08:01:00Z"),
        validUntil,
        List.of(
            new Objective(
                writesOut,
                0.5,
                0.5,
                1,
                0,
                1,
                isRefuted ? 1 : 0,
                isBlind ? 1 : 0,
                result,
                isBlind ? Optional.empty() : Optional.of(distribution))),
        List.of(new InEveryTrial(leaders, 1, 0, 0, Result.SHOWN, Optional.empty())),
        List.of(
            new TrialRecord(
                "crash",
                7,
                0,
                outcome,
                true,
                found,
                "",
                Optional.of(
                    new KeptEvidence(
                        "evidence/crash-7", new RunFolder(run).sha256().orElseThrow())),
                Optional.empty())),
        new Tested(
            described.world(),
            described.agent() + ":2/0.5/0.75",
            described.agentTiming(),
            described.versions(),
            List.of(TestedFile.of(FileKind.SCENARIO, "crash.yaml", SCENARIO))),
        described.machine(),
        Optional.empty(),
        List.of("Anything about disks."),
        Optional.empty());
  }

  private Path certificate(Result result, Instant validUntil) {
    return SignedCertificate.of(certification(result, validUntil), key).write(folder, "crashes");
  }

  private Path certificate() {
    return certificate(Result.SHOWN, LATER);
  }

  private Called verify(Path file, String... more) {
    String[] words = new String[4 + more.length];
    System.arraycopy(
        new String[] {"verify", "" + file, "--key", "" + folder.resolve("key.pub")},
        0,
        words,
        0,
        4);
    System.arraycopy(more, 0, words, 4, more.length);
    return Called.with(words);
  }

  private static void change(Path file, String from, String to) throws IOException {
    String text = Files.readString(file);
    assertThat(text).contains(from);
    Files.writeString(file, text.replace(from, to));
  }

  private static void assertChanged(Called called, String... words) {
    assertThat(called.exitCode()).isEqualTo(ExitCode.BAD_INPUT.number());
    assertThat(called.error()).hasLineCount(1).contains(words);
    assertThat(called.output()).isEmpty();
  }

  @Test
  void page_and_data_are_genuine_and_their_evidence_is_judged_again() {
    Path page = certificate();
    for (Path file : List.of(page, folder.resolve("crashes.json"))) {
      Called called = verify(file);
      assertThat(called.error()).isEmpty();
      assertThat(called.output())
          .startsWith(
              "Title, in the signer's own words and not checked: \"Crashes\"\n" + "writes out   ")
          .contains("shown        crash: writes-out at most 20 s, in 50 % of trials")
          .contains("1 of 1 kept runs are present and unchanged, and were judged again")
          .contains("not covered  Anything about disks.")
          .endsWith("Genuine and up to date.\n");
      assertThat(called.exitCode()).isZero();
    }
    assertThat(Called.with("verify", "" + page, "--key", key.publicKey().fingerprint()).exitCode())
        .as("a fingerprint is as good as the key")
        .isZero();
  }

  @Test
  void the_exit_code_tells_the_result() {
    assertThat(verify(certificate(Result.REFUTED, LATER)).exitCode())
        .isEqualTo(ExitCode.BROKEN.number());
    assertThat(verify(certificate(Result.NOT_SHOWN, LATER)).exitCode())
        .isEqualTo(ExitCode.INCONCLUSIVE.number());
  }

  @Test
  void without_a_key_it_is_inconclusive() {
    Called called = Called.with("verify", certificate().toString());
    assertThat(called.exitCode()).isEqualTo(ExitCode.INCONCLUSIVE.number());
    assertThat(called.output()).contains("the signer was not verified");
  }

  @Test
  void a_key_of_somebody_else_is_refused() {
    Path page = certificate();
    SigningKey other = SigningKey.at(folder.resolve("other.pem"));
    assertChanged(
        Called.with("verify", "" + page, "--key", "" + folder.resolve("other.pub")),
        "was signed with another key");
    assertChanged(
        Called.with("verify", "" + page, "--key", other.publicKey().fingerprint()),
        "was signed with another key");
    assertChanged(
        Called.with("verify", "" + page, "--key", "no.pub"), "no.pub:1:1: there is no such file");
  }

  /** One byte at a time; the message names the file that has it. */
  @Test
  void one_changed_byte_is_named() throws IOException {
    Path page = certificate();
    Path data = folder.resolve("crashes.json");
    for (Path changed :
        List.of(
            page,
            data,
            run.resolve("events.jsonl"),
            run.resolve("run.json"),
            run.resolve("crash.yaml"),
            folder.resolve("crash.yaml"))) {
      byte[] before = Files.readAllBytes(changed);
      byte[] after = before.clone();
      after[before.length / 3] ^= 1;
      Files.write(changed, after);
      Called called = verify(changed.equals(data) ? data : page);
      assertThat(called.exitCode()).as("" + changed).isNotZero();
      assertThat(called.error() + called.output()).contains(changed + ":");
      Files.write(changed, before);
      assertThat(verify(page).exitCode()).isZero();
    }
  }

  @Test
  void a_changed_page_is_named() throws IOException {
    Path page = certificate();
    change(page, "at most 20 s", "at most 10 s");
    assertChanged(verify(page), page + ":", "the page does not match its signed data");
  }

  @Test
  void changed_data_is_named() throws IOException {
    certificate();
    Path data = folder.resolve("crashes.json");
    change(data, "\"sig\":\"", "\"sig\":\"AAAA");
    assertChanged(verify(data), data + ":1:1: ");
  }

  @Test
  void changed_evidence_is_named() throws IOException {
    Path page = certificate();
    Path events = run.resolve("events.jsonl");
    String before = Files.readString(events);
    change(events, "node1", "node3");
    assertChanged(verify(page), events + ":1:1: the file was changed after the run");
    Files.writeString(events, before);
    Path verdict = run.resolve("verdict.json");
    change(verdict, "FAIL", "PASS");
    assertChanged(verify(page), verdict + ":1:1: the file was changed after the run");
    change(run.resolve("SHA256SUMS"), "verdict.json", "verdict.jso");
    assertChanged(verify(page), run + ":1:1: SHA256SUMS was modified");
  }

  @Test
  void a_changed_scenario_puts_the_certificate_out_of_date() throws IOException {
    Path page = certificate();
    Path scenario = folder.resolve("crash.yaml");
    change(scenario, "\n", "\r\n");
    assertThat(verify(page).exitCode()).as("line ends say nothing").isZero();
    change(scenario, "50/s", "5/s");
    Called called = verify(page);
    assertThat(called.exitCode()).isEqualTo(ExitCode.INCONCLUSIVE.number());
    assertThat(called.output())
        .contains("out of date  " + scenario + ":1:1: the file has changed since certification")
        .endsWith("Genuine, but out of date.\n");
  }

  @Test
  void files_that_were_not_found_are_listed_only_for_a_trusted_signer() throws IOException {
    String page = certificate().toString();
    String trusted = folder.resolve("key.pub").toString();
    SigningKey.at(folder.resolve("other.pem"));
    assertThat(Called.with("verify", "--list-not-found", page, "--key", trusted).output())
        .isEmpty();

    Path scenario = folder.resolve("crash.yaml");
    Files.delete(scenario);

    assertThat(Called.with("verify", "--list-not-found", page, "--key", trusted).output())
        .isEqualTo(scenario + "\n");
    assertThat(Called.with("verify", "--list-not-found", page).output()).isEmpty();
    Called other =
        Called.with("verify", "--list-not-found", page, "--key", "" + folder.resolve("other.pub"));
    assertThat(other.exitCode()).isEqualTo(ExitCode.BAD_INPUT.number());
    assertThat(other.output()).isEmpty();
  }

  @Test
  void an_old_certificate_is_out_of_date() {
    Called called = verify(certificate(Result.SHOWN, Instant.parse("2026-12-22T08:02:00Z")));
    assertThat(called.exitCode()).isEqualTo(ExitCode.INCONCLUSIVE.number());
    assertThat(called.output())
        .contains("out of date  the certificate expired on 2026-12-22 08:02 UTC");
  }

  @Test
  void a_run_of_today_shows_other_versions_and_settings() throws IOException {
    Path page = certificate();
    assertThat(verify(page, "--run", run.toString()).output())
        .contains("the certificate records none")
        .doesNotContain("out of date");
    Path today = folder.resolve("today");
    Files.createDirectories(today);
    Files.copy(run.resolve("run.json"), today.resolve("run.json"));
    change(today.resolve("run.json"), "\"reference agent\"", "\"another agent\"");
    change(today.resolve("run.json"), "\"ttl\" : ", "\"ttl\" : 1");
    change(today.resolve("run.json"), "\"world\" : ", "\"store\" : \"consul\", \"world\" : ");
    Called called = verify(page, "--run", today.toString());
    assertThat(called.exitCode()).isEqualTo(ExitCode.INCONCLUSIVE.number());
    assertThat(called.output())
        .contains("the kind of store is now consul, but the certificate states etcd")
        .contains("agent is now another agent, but the certificate states reference agent")
        .contains("out of date  ttl is now 1");
  }

  @Test
  void evidence_that_is_not_there_is_no_fault() throws IOException {
    Path page = certificate();
    Path elsewhere = Files.createDirectories(folder.resolve("mail")).resolve("page.html");
    Files.copy(page, elsewhere);
    Called called = verify(elsewhere, "--without-files");

    assertThat(called.exitCode()).isZero();
    assertThat(called.output())
        .contains("not found next to the certificate (run folders kept: 1)")
        .endsWith("Genuine and not expired.\n");
  }

  @Test
  void a_file_that_was_moved_is_not_taken_for_unchanged() throws IOException {
    Path page = certificate();
    Files.move(folder.resolve("crash.yaml"), folder.resolve("moved.yaml"));

    Called called = verify(page);

    assertThat(called.exitCode()).isEqualTo(ExitCode.INCONCLUSIVE.number());
    assertThat(called.output())
        .contains("not checked for changes: crash.yaml")
        .endsWith("Genuine, but it is unknown whether it is up to date.\n");
  }

  @Test
  void deleted_evidence_is_told() throws IOException {
    Path page = certificate();
    Files.writeString(folder.resolve("certification.json"), "");
    Files.move(run, folder.resolve("moved"));

    assertThat(verify(page).output()).endsWith("some of its evidence is missing.\n");
  }

  @Test
  void evidence_that_says_something_else_is_told() {
    Certification good = certification(Result.SHOWN, LATER);
    TrialRecord trial = good.trials().getFirst();
    var found = new TreeMap<>(trial.promises());
    found.put("leaders-at-once", new Found(Outcome.PASS, OptionalDouble.of(0)));
    Called called = verifyWith(good, found, trial.safety());
    assertThat(called.exitCode()).isEqualTo(ExitCode.INCONCLUSIVE.number());
    assertThat(called.output())
        .contains(
            "contradicts  "
                + run
                + ": leaders-at-once is held with 1.0, but the certificate states held with 0.0")
        .endsWith("Genuine, but its evidence now contradicts it.\n");
  }

  @Test
  void a_time_without_writes_is_compared_with_the_evidence() {
    Certification good = certification(Result.SHOWN, LATER);
    var found = new TreeMap<>(good.trials().getFirst().promises());
    Safety real = Safety.of(evidence);
    var shorter =
        new SafetyDetails(
            new Found(Outcome.PASS, OptionalDouble.of(0.001)),
            Optional.empty(),
            0,
            new TreeMap<>(),
            List.of(),
            Optional.empty());
    var forged =
        new Safety(real.lostWrites(), real.leaders(), Optional.empty(), Optional.of(shorter));

    assertThat(verifyWith(good, found, Optional.of(real)).exitCode()).isZero();
    Called called = verifyWith(good, found, Optional.of(forged));

    assertThat(called.output()).contains("what the certificate states about time without writes");
    assertThat(called.exitCode()).isEqualTo(ExitCode.INCONCLUSIVE.number());
  }

  private Called verifyWith(
      Certification good, SortedMap<String, Found> found, Optional<Safety> safety) {
    TrialRecord trial = good.trials().getFirst();
    var certification =
        new Certification(
            good.schema(),
            good.name(),
            good.started(),
            good.ended(),
            good.validUntil(),
            good.objectives(),
            good.inEveryTrial(),
            List.of(
                new TrialRecord(
                    trial.scenario(), 7, 0, Outcome.PASS, true, found, "", trial.kept(), safety)),
            good.tested(),
            good.machine(),
            good.instrument(),
            good.notShown(),
            good.plan());
    return verify(SignedCertificate.of(certification, key).write(folder, "other"));
  }
}
