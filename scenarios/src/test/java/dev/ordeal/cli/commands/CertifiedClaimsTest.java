package dev.ordeal.cli.commands;

import static dev.ordeal.cli.commands.CertifiedSample.change;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.certificate.Certification;
import dev.ordeal.certificate.SignedCertificate;
import dev.ordeal.certificate.SigningKey;
import dev.ordeal.certificate.StoredCertificate;
import dev.ordeal.certify.CertificationReport;
import dev.ordeal.certify.CertificationState;
import dev.ordeal.cli.Called;
import dev.ordeal.evidence.StoredJson;
import dev.ordeal.terminal.ExitCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code certify} and {@code verify} state beside a result, and what they refuse. */
class CertifiedClaimsTest {
  private static final String LOSS =
      "\\d+ acknowledged writes were lost in 5 of 5 trials, up to \\d+ in one \\(the objective does"
          + " not forbid it\\)";
  private static final String CONTRADICTED =
      "Genuine, but the corrected rules of this release contradict it.\n";
  private static final String REPLACED =
      "writes-out { at-most: 30s }, acknowledged-writes-lost { exactly: 0 }";

  @TempDir Path folder;
  private CertifiedSample sample;

  @BeforeEach
  void unpack() throws IOException {
    sample = CertifiedSample.in(folder);
  }

  private Called verifyNew(Path certificate) {
    return CertifiedSample.verify(certificate, folder.resolve("new.pub"));
  }

  private static void assertRefused(Called called, String... words) {
    assertThat(called.exitCode()).isEqualTo(ExitCode.BAD_INPUT.number());
    assertThat(called.error()).hasLineCount(1).contains(words);
  }

  @Test
  void a_loss_that_the_objective_does_not_forbid_is_stated_and_changes_no_exit_code()
      throws IOException {
    sample.allowingLoss();
    change(folder.resolve("goal.yaml"), "6.5s", "20s");
    change(folder.resolve("goal.yaml"), "misses-allowed: 1", "");
    Path state = folder.resolve("fresh");
    Called certified = sample.certify(state);
    Path alone =
        Files.copy(
            state.resolve("certificate.html"),
            Files.createDirectory(folder.resolve("mail")).resolve("alone.html"));
    String loss = LOSS.replace("5 of 5", "3 of 3");
    for (Called called : List.of(certified, verifyNew(alone))) {
      assertThat(called.exitCode()).as(called.error()).isZero();
      assertThat(called.output())
          .containsPattern("lost writes  " + loss)
          .contains(
              "split brain  none in 3 trials",
              "replaced     writes-out { at-most: 30s }\n",
              "(in simulation)")
          .containsPattern(", but \\d+ acknowledged writes were lost\\.\n$");
    }
    String page = Files.readString(alone);
    assertThat(page.substring(page.indexOf("<header>"), page.indexOf("What was promised")))
        .containsPattern(loss)
        .contains("shown in simulation");
    assertThat(page.substring(0, page.indexOf("</header>")))
        .contains("shop: 3 nodes, asynchronous replication", "writes: 20/s");

    change(folder.resolve("shop.yaml"), "fall: 2", "fall: 3");
    assertThat(verifyNew(state.resolve("certificate.html")).output())
        .as("an environment that is named, outside the working directory")
        .contains("shop.yaml:1:1: the file has changed since certification");
  }

  @Test
  void a_released_certificate_over_a_loss_that_its_scenario_bans_is_contradicted() {
    Called called = sample.verify();

    assertThat(called.exitCode()).as(called.error()).isEqualTo(ExitCode.INCONCLUSIVE.number());
    assertThat(called.output())
        .contains("shown        cut: writes-out at most 6.5 s", "replaced     " + REPLACED)
        .containsPattern(LOSS)
        .contains(
            "agent        Ordeal's reference agent (reference:5/1/2)",
            "environment  shop: 3 nodes, asynchronous replication",
            "attempts     not recorded",
            "contradicts  cut promises acknowledged-writes-lost { exactly: 0 }, which 5 of 5 trials"
                + " broke")
        .endsWith(CONTRADICTED);
  }

  @Test
  void without_its_runs_the_loss_of_a_released_certificate_is_not_recorded() throws IOException {
    Files.move(sample.state().resolve("evidence"), folder.resolve("elsewhere"));
    Called called = sample.verify();
    assertThat(called.exitCode()).isZero();
    assertThat(called.output())
        .contains("lost writes  not recorded\n", "split brain  not recorded\n");
  }

  @Test
  void a_released_folder_that_is_contradicted_is_not_signed_again() throws IOException {
    Files.delete(sample.state().resolve("certificate.html"));

    Called called = sample.certify(sample.state());

    assertThat(called.exitCode()).as(called.error()).isEqualTo(ExitCode.INCONCLUSIVE.number());
    assertThat(called.output())
        .containsPattern(LOSS)
        .contains("No certificate was written")
        .doesNotContain("trials left");
    assertThat(sample.state().resolve("certificate.html")).doesNotExist();
  }

  @Test
  void a_merge_without_a_certificate_reports_the_contradiction_too() {
    Called called = Called.with("merge", sample.state().toString());

    assertThat(called.exitCode()).as(called.error()).isEqualTo(ExitCode.INCONCLUSIVE.number());
    assertThat(called.output()).contains("contradicts  cut promises acknowledged-writes-lost");
  }

  @ParameterizedTest
  @CsvSource({
    "power-loss, 0, lost writes  not recorded",
    "power-loss, 0, 'in 99 % of trials (one-sided, confidence 95 %)'",
    "power-loss, 0, independence not rejected",
    "fast-failover, 0, lost writes  none in 59 trials",
    "server-crash, 0, lost writes  none in 59 trials",
    "patroni-power-loss, 0, independence not rejected",
    "switchover, 3, lost writes  none in 59 trials",
    "switchover, 3, independence rejected for writes-out in switchover-under-load:"
        + " successive trials have a rank correlation of 0.63",
    "patroni-power-loss-within-5s, 1, split brain  not recorded"
  })
  void released_certificates_keep_their_results(String name, int exitCode, String line) {
    Called called = CertifiedSample.verifyReleased(name, "--without-files");
    assertThat(called.exitCode()).as(called.error() + called.output()).isEqualTo(exitCode);
    assertThat(called.output()).contains(line);
  }

  @Test
  void a_changed_or_deleted_configuration_file_puts_it_out_of_date() throws IOException {
    Path patroni = folder.resolve("patroni.yml");
    change(patroni, "ttl: 5", "ttl: 60");
    Called changed = sample.verify();
    assertThat(changed.exitCode()).isEqualTo(ExitCode.INCONCLUSIVE.number());
    assertThat(changed.output())
        .contains("patroni.yml:1:1: the file has changed since certification");
    Files.delete(patroni);
    Called deleted = sample.verify();
    assertThat(deleted.exitCode()).isEqualTo(ExitCode.INCONCLUSIVE.number());
    assertThat(deleted.output()).contains("patroni.yml:1:1: the file is missing");
    Files.delete(folder.resolve("shop.yaml"));
    assertThat(sample.verify().output())
        .contains("not found, so not checked for changes: shop.yaml, patroni.yml");
  }

  @Test
  void a_deleted_run_is_named() throws IOException {
    Files.move(sample.run(4), folder.resolve("elsewhere"));
    Called called = sample.verify();
    assertThat(called.exitCode()).isEqualTo(ExitCode.INCONCLUSIVE.number());
    assertThat(called.output())
        .contains("missing      " + sample.run(4), "not recorded in 1 of 5 trials")
        .endsWith(CONTRADICTED);
  }

  @Test
  void a_repeated_trial_is_not_signed() throws IOException {
    Path file = sample.state().resolve("trials.jsonl");
    List<String> lines = new ArrayList<>(Files.readAllLines(file));
    lines.set(3, lines.get(2));
    Files.write(file, lines);
    assertRefused(sample.certify(sample.state()), file + ":4:1: ", "seed 3 is recorded twice");
    assertRefused(Called.with("show", sample.state().toString()), "seed 3 is recorded twice");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "trials.jsonl|FAIL|PASS|trials.jsonl:4:1: |is recorded as held with 6.581 s",
        "trials.jsonl|\"seed\":5|\"seed\":6|trials.jsonl:5:1: |seed 6 was not planned",
        "trials.jsonl|5.518413705|1.5|trials.jsonl:2:1: |the verdict on writes-out differs from"
            + " that in ",
        "certification.json|\"missesAllowed\" : 1|\"missesAllowed\" : 2|certification.json:1:1:"
            + " |but share and confidence give 5 trials (shown with up to 1 missed",
        "certification.json|at most 6.5 s|at most 1 s|certification.json:1:1: |does not match the"
            + " recorded bound at most 1 s",
        "certification.json|PT2160H|PT9999H|certification.json:1:1: |the validity period"
      })
  void an_edited_folder_is_neither_signed_nor_merged(
      String name, String from, String to, String place, String words) throws IOException {
    change(sample.state().resolve(name), from, to);
    Files.delete(sample.state().resolve("certificate.html"));
    assertRefused(sample.certify(sample.state()), place, words);
    assertRefused(Called.with("merge", sample.state().toString()), place);
    assertThat(sample.state().resolve("certificate.html")).doesNotExist();
  }

  /** Older releases signed such data. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "\"FAIL\"|\"PASS\"|is recorded as held with 6.581 s",
        "\"seed\":4|\"seed\":3|seed 3 is recorded twice",
        "\"missesAllowed\":1|\"missesAllowed\":2|1 missed, 0 inconclusive, 1 allowed",
        "\"misses\":1|\"misses\":0|does not match the trials",
        "\"SHOWN\"|\"REFUTED\"|which give: shown",
        "\"trialsPlanned\":5|\"trialsPlanned\":6|goal.yaml in the number of trials",
        "\"share\":0.5,\"confidence\"|\"share\":0.99,\"confidence\"|5 trials are too few to show"
            + " writes-out"
      })
  void a_signature_does_not_make_inconsistent_data_genuine(String from, String to, String words) {
    String json =
        StoredJson.LINES.writeValueAsString(
            StoredCertificate.read(sample.state().resolve("certificate.json")).certification());
    assertThat(json).contains(from);
    Certification edited = StoredJson.LINES.readValue(json.replace(from, to), Certification.class);
    Path page =
        SignedCertificate.of(edited, SigningKey.at(folder.resolve("new.pem")))
            .write(folder, "edited");
    Called called = verifyNew(page);
    assertRefused(called, page + ":1:1: the data is inconsistent: ", words);
    assertThat(called.output()).isEmpty();
  }

  /** With one miss allowed, four trials of five decide the result. */
  @Test
  void a_trial_that_was_left_out_is_stated() throws IOException {
    Path file = sample.state().resolve("trials.jsonl");
    List<String> lines = new ArrayList<>(Files.readAllLines(file));
    lines.remove(3);
    Files.write(file, lines);
    assertThat(sample.certify(sample.state()).output())
        .contains("4 of 5 planned trials", "omitted      1 of the planned trials");
    Certification certification =
        CertificationReport.of(
            CertificationState.read(sample.state()), sample.state(), Optional.empty());
    assertThat(SignedCertificate.of(certification, SigningKey.at(folder.resolve("new.pem"))).page())
        .contains("<dt>missing trials</dt>");
  }

  @Test
  void simulated_trials_are_not_merged_as_real_ones() throws IOException {
    change(sample.state().resolve("certification.json"), "\"simulated\"", "\"containers\"");
    assertRefused(
        Called.with("merge", sample.state().toString()),
        "is simulated, but the plan has containers");
  }

  @Test
  void a_loss_that_the_data_denies_is_reported_and_not_signed() throws IOException {
    String held = "{\"outcome\":\"PASS\",\"value\":%s}";
    String denial =
        ",\"safety\":{\"lostWrites\":"
            + held.formatted(0)
            + ",\"leaders\":"
            + held.formatted(1)
            + "},\"kept\":";
    String json =
        StoredJson.LINES.writeValueAsString(
            StoredCertificate.read(sample.state().resolve("certificate.json")).certification());
    Certification edited =
        StoredJson.LINES.readValue(json.replace(",\"kept\":", denial), Certification.class);
    Called verified =
        verifyNew(
            SignedCertificate.of(edited, SigningKey.at(folder.resolve("new.pem")))
                .write(sample.state(), "edited"));
    assertThat(verified.exitCode()).isEqualTo(ExitCode.INCONCLUSIVE.number());
    assertThat(verified.output())
        .containsPattern(LOSS)
        .contains("the evidence shows more lost writes");

    change(sample.state().resolve("trials.jsonl"), ",\"kept\":", denial);
    Files.delete(sample.state().resolve("certificate.html"));
    String place = "trials.jsonl:1:1: ";
    String words = "lost writes are recorded as 0 (held), but " + sample.run(1) + " shows ";
    assertRefused(sample.certify(sample.state()), place, words);
    assertThat(sample.state().resolve("certificate.html")).doesNotExist();
    Path merged = folder.resolve("merged");
    assertRefused(
        Called.with(
            "merge",
            sample.state().toString(),
            "--into",
            merged.toString(),
            "--key",
            folder.resolve("new.pem").toString()),
        place,
        words);
    assertThat(merged).doesNotExist();
  }

  @Test
  void a_file_in_utf_16_is_out_of_date_only_with_another_text() throws IOException {
    Path scenario = folder.resolve("cut.yaml");
    String text = Files.readString(scenario);
    Files.writeString(scenario, text, StandardCharsets.UTF_16);
    assertThat(sample.verify().output()).doesNotContain("out of date");
    Files.writeString(scenario, text.replace("wait: 2s", "wait: 3s"), StandardCharsets.UTF_16);
    assertThat(sample.verify().output())
        .contains("cut.yaml:1:1: the file has changed since certification");
  }

  @Test
  void a_changed_configuration_of_the_proxy_puts_it_out_of_date() throws IOException {
    Path haproxy =
        Files.writeString(
            folder.resolve("haproxy.cfg"),
            """
            listen primary
              bind *:5000
              option httpchk GET /primary
              default-server inter 200ms fall 2 rise 1 on-marked-down shutdown-sessions
              server node1 node1:5432 check port 8008
              server node2 node2:5432 check port 8008
              server node3 node3:5432 check port 8008
            """);
    sample.allowingLoss();
    change(folder.resolve("shop.yaml"), "fall: 2", "configuration-file: haproxy.cfg");
    change(folder.resolve("goal.yaml"), "6.5s", "20s");
    change(folder.resolve("goal.yaml"), "misses-allowed: 1", "");
    Called certified = sample.certify(folder.resolve("fresh"));
    assertThat(certified.exitCode()).as(certified.error()).isZero();
    Path page = folder.resolve("fresh/certificate.html");
    assertThat(verifyNew(page).exitCode()).isZero();

    change(haproxy, "fall 2", "fall 9");
    Called changed = verifyNew(page);
    assertThat(changed.exitCode()).isEqualTo(ExitCode.INCONCLUSIVE.number());
    assertThat(changed.output())
        .contains("haproxy.cfg:1:1: the file has changed since certification")
        .doesNotContain("patroni.yml");
  }

  @Test
  void a_merge_without_a_certificate_states_the_loss_in_the_kept_runs() {
    assertThat(Called.with("merge", sample.state().toString()).output()).containsPattern(LOSS);
  }

  /** Releases differ in the figures that they give where the evidence has gaps. */
  @Test
  void an_inconclusive_verdict_is_not_contradicted_by_its_figure() throws IOException {
    change(folder.resolve("cut.yaml"), "writers: 1", "writers: 1, long-sessions: 1");
    sample.allowingLoss();
    change(folder.resolve("cut.yaml"), "power-off: leader", "wait: 1s");
    change(folder.resolve("cut.yaml"), "- expect: { leader: another-node }\n    within: 40s", "");
    change(folder.resolve("goal.yaml"), "writes-out: { at-most", "old-sessions-closed: { within");
    change(folder.resolve("goal.yaml"), "misses-allowed: 1", "");
    Path state = folder.resolve("fresh");
    Called certified = sample.certify(state);
    assertThat(certified.output()).as(certified.error()).contains("0 missed, 1 inconclusive");
    String json =
        StoredJson.LINES.writeValueAsString(
            StoredCertificate.read(state.resolve("certificate.json")).certification());
    String unknown = "\"old-sessions-closed\":{\"outcome\":\"INCONCLUSIVE\"";
    assertThat(json).as("the number of sessions is no time").contains(unknown + "}");

    Certification older =
        StoredJson.LINES.readValue(
            json.replace(unknown, unknown + ",\"value\":0.0"), Certification.class);
    Path page =
        SignedCertificate.of(older, SigningKey.at(folder.resolve("new.pem"))).write(state, "older");
    assertThat(verifyNew(page).output())
        .endsWith("Genuine and up to date, but a promise was not shown (exit code 3).\n");
  }
}
