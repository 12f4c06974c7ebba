package dev.ordeal.certificate;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.evidence.UnreadableEvidence;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Certificates as page and as data: written, read, and changed. */
class CertificateTest {
  @TempDir Path folder;

  private SigningKey key;

  @BeforeEach
  void readKey() throws Exception {
    key = Certifications.key(folder);
  }

  private StoredCertificate read(String text) throws Exception {
    return StoredCertificate.read(Files.writeString(folder.resolve("certificate"), text));
  }

  /** What is found wrong with a certificate; empty if it counts as unchanged. */
  private List<String> changes(String text) throws Exception {
    try {
      return read(text).changes(key.publicKey(), Optional::empty);
    } catch (UnreadableEvidence unreadable) {
      return List.of(String.valueOf(unreadable.getMessage()));
    }
  }

  @Test
  void page_and_data_hold_the_whole_certification() throws Exception {
    Certification certification = Certifications.of(299);
    SignedCertificate signed = SignedCertificate.of(certification, key);
    for (String form : List.of(signed.page(), signed.data())) {
      assertThat(read(form).certification()).isEqualTo(certification);
      assertThat(changes(form)).isEmpty();
      assertThat(changes(form.replace("\n", "\r\n"))).as("line ends say nothing").isEmpty();
    }
    assertThat(signed.page().getBytes(UTF_8).length).isLessThan(1_000_000);
  }

  @Test
  void the_data_is_a_test_result_that_other_tools_understand() throws Exception {
    String data = SignedCertificate.of(Certifications.of(299), key).data();
    JsonNode statement = JsonMapper.shared().readTree(Envelope.read(data, "data").payloadBytes());
    assertThat(statement.path("_type").asString()).isEqualTo("https://in-toto.io/Statement/v1");
    assertThat(statement.path("predicateType").asString())
        .isEqualTo("https://in-toto.io/attestation/test-result/v0.1");
    assertThat(statement.at("/subject/0/name").asString()).isEqualTo("ordeal/etcd:local");
    assertThat(statement.at("/subject/0/digest/sha256").asString()).isEqualTo("0c".repeat(32));
    JsonNode result = statement.path("predicate");
    assertThat(result.path("result").asString()).as("not shown is not passed").isEqualTo("FAILED");
    assertThat(result.at("/failedTests/0").asString())
        .isEqualTo(
            "primary-loses-power: writes-out at most 5 s, in 99 % of trials, confidence 95 %");
    assertThat(result.at("/passedTests/0").asString())
        .isEqualTo("primary-loses-power: leaders-at-once at most 1, in every trial");
    assertThat(result.path("configuration").size()).isEqualTo(3);
  }

  @Test
  void every_changed_character_is_noticed() throws Exception {
    SignedCertificate signed = SignedCertificate.of(Certifications.of(2), key);
    for (String form : List.of(signed.page(), signed.data())) {
      // Every character of the data's frame, and a sample of the rest.
      for (int at = 0; at < form.length() - 1; at += at < 60 || at > form.length() - 300 ? 1 : 97) {
        char other = form.charAt(at) == 'x' ? 'y' : 'x';
        String changed = form.substring(0, at) + other + form.substring(at + 1);
        assertThat(changes(changed)).as("character " + at).isNotEmpty();
      }
    }
  }

  @Test
  void a_changed_page_is_told_with_its_line() throws Exception {
    String page = SignedCertificate.of(Certifications.of(299), key).page();
    assertThat(changes(page.replace("1 of 2 promises not shown", "2 of 2 promises shown")))
        .singleElement()
        .asString()
        .contains("the page does not match its signed data: found `", "2 of 2 promises shown")
        .matches("(?s)\\S+/certificate:\\d\\d+:\\d+: .*");
  }

  @Test
  void data_that_was_changed_does_not_fit_the_signature() throws Exception {
    Envelope good = Envelope.read(SignedCertificate.of(Certifications.of(299), key).data(), "data");
    String better = new String(good.payloadBytes(), UTF_8).replace("NOT_SHOWN", "SHOWN");
    var forged =
        new Envelope(
            good.payloadType(),
            Base64.getEncoder().encodeToString(better.getBytes(UTF_8)),
            good.keyId(),
            good.signature());
    assertThat(changes(forged.json()))
        .singleElement()
        .asString()
        .contains("data was changed: it does not match the signature");
  }

  @Test
  void another_signer_is_told_by_the_fingerprint() throws Exception {
    SigningKey other = SigningKey.at(folder.resolve("other.pem"));
    String page = SignedCertificate.of(Certifications.of(2), other).page();
    assertThat(changes(page))
        .singleElement()
        .asString()
        .contains(
            "signed with another key",
            other.publicKey().fingerprint(),
            "the key that you gave has 06e3fd8f");
    StoredCertificate stored = read(page);
    assertThat(stored.keyInside(other.publicKey().fingerprint()).fingerprint())
        .isEqualTo(other.publicKey().fingerprint());
    assertThatThrownBy(() -> stored.keyInside(key.publicKey().fingerprint()))
        .hasMessageContaining("another key");
  }

  @Test
  void users_text_stays_text() throws Exception {
    String hostile =
        "</script></style><script>alert(1)</script>\" onload=\"x\u202e\u0000 & <b> "
            + CertificatePage.ENVELOPE_START
            + CertificatePage.ENVELOPE_END;
    Certification certification = Certifications.of(2, hostile, hostile + "\n");
    String page = SignedCertificate.of(certification, key).page();
    assertThat(changes(page)).isEmpty();
    assertThat(read(page).certification()).isEqualTo(certification);
    assertThat(page)
        .containsOnlyOnce("<script")
        .containsOnlyOnce("</script")
        .doesNotContain("<b> ");
    assertThat(page).doesNotContain("\u202e").doesNotContain("\u0000");
  }

  /** Names of scenarios, versions and promises are users' text too. */
  @Test
  void no_field_can_add_elements_to_the_page() throws Exception {
    String hostile = "</td></svg></pre><script>\"'&lt;<b title=\"";
    String escaped = JsonMapper.shared().writeValueAsString(hostile);
    var hash = new Statement.PageHash(CertificatePage.FORMAT, "");
    String json =
        new String(Statement.of(Certifications.of(42), key.publicKey(), hash).json(), UTF_8);
    for (String text :
        List.of(
            "primary-loses-power",
            "writes-out",
            "at most 5 s",
            "reference:2/0.5/0.75",
            "loop_wait",
            "containers",
            "postgresql",
            "17.7",
            "Linux 6.12",
            "orders.yaml",
            "evidence/primary-41",
            "Times on real disks",
            "The run ended")) {
      assertThat(json).contains(text);
      json = json.replace(text, escaped.substring(1, escaped.length() - 1));
    }
    Certification certification =
        Statement.read(json.getBytes(UTF_8), "json")
            .predicate()
            .ordealCertification()
            .certification();
    String page = SignedCertificate.of(certification, key).page();
    assertThat(page).containsOnlyOnce("<script").doesNotContain("<b title").contains("&lt;b title");
  }

  /** A reader elsewhere generates the page again, and has to get the same one. */
  @Test
  void the_page_is_the_same_in_every_locale() {
    Certification certification = Certifications.of(42);
    SignedCertificate here = SignedCertificate.of(certification, key);
    Locale before = Locale.getDefault();
    try {
      Locale.setDefault(Locale.forLanguageTag("ar-EG-u-nu-arab"));
      assertThat("%d".formatted(1)).isNotEqualTo("1");
      assertThat(SignedCertificate.of(certification, key)).isEqualTo(here);
    } finally {
      Locale.setDefault(before);
    }
  }

  /** The sample is never changed: readers keep their certificates. */
  @Test
  void a_stored_certificate_is_still_genuine() throws Exception {
    for (String form :
        List.of(
            "1/certificate.html",
            "1/certificate.json",
            "2/certificate.html",
            "2/certificate.json",
            "3/certificate.html",
            "3/certificate.json",
            "4/certificate.html",
            "4/certificate.json",
            "5/certificate.html",
            "5/certificate.json",
            "6/certificate.html",
            "6/certificate.json")) {
      Path sample =
          Path.of(
              Objects.requireNonNull(getClass().getResource("/formats/certificate-" + form))
                  .toURI());
      StoredCertificate stored = StoredCertificate.read(sample);
      assertThat(stored.changes(key.publicKey(), Optional::empty))
          .as("a change of the page must raise CertificatePage.FORMAT")
          .isEmpty();
      assertThat(stored.certification().trials()).hasSize(3);
    }
  }

  /** {@code verify --page} wrote the sample in format 4, for a certificate of format 1. */
  @Test
  void a_page_that_was_written_later_in_format_4_is_genuine_until_it_is_edited() throws Exception {
    String page =
        Files.readString(
            Path.of(
                Objects.requireNonNull(
                        getClass().getResource("/formats/later-page-4/certificate.html"))
                    .toURI()));
    Optional<List<Certification.Objective>> derived =
        Optional.of(read(page).certification().objectives());
    assertThat(read(page).changes(key.publicKey(), () -> derived)).isEmpty();
    assertThat(read(page.replace("played in", "run in")).changes(key.publicKey(), () -> derived))
        .singleElement()
        .asString()
        .contains("the page was changed after it was signed");
  }

  /** The hashes are those of pages that the code of format 4 wrote. */
  @Test
  void pages_of_format_4_are_reproduced_exactly() {
    var error = Optional.of(new InstrumentError(Instant.EPOCH, 20, -2.9, 0.015));
    assertThat(
            List.of(
                Certifications.of(2),
                Certifications.of(42),
                Certifications.withPromises(14),
                Certifications.measuredWith(error)))
        .map(certification -> Format4Page.of(CertificatePage.of(certification, key.publicKey())))
        .map(page -> CertificatePage.hash(page).sha256())
        .containsExactly(
            "9abf0f86e27e903a9f6c98199018b9e8cd7aef46b33efac8cf9db5acc692d645",
            "0ca188fe73eceebd74bce04da2422ebc103b4648b984c0d09fb615da60f00975",
            "5975cc73be6ed479d879c88eec9f43ae5f7520eb984ff983ac87c07d509f89f3",
            "c024a9543613e8178e429afa36f0ff5db02b9c827f8c8c6c872245ab34c7cdf6");
  }

  /** An auditor who has only the print finds everything on its first page. */
  @Test
  void many_promises_have_one_line_each_before_what_was_tested() {
    String few = SignedCertificate.of(Certifications.of(2), key).page();
    String first = few.substring(few.indexOf("<header>"), few.indexOf("</header>"));
    assertThat(first)
        .contains("2 of 2 promises shown", "0 missed it", "the primary loses power", "2026-12-22")
        .contains("Times on real disks", "“Shown” at 95 % confidence", "in at most 5 % of all");
    assertThat(few).doesNotContain("The promises in detail");

    String many = SignedCertificate.of(Certifications.withPromises(14), key).page();
    assertThat(many.substring(0, many.indexOf("</header>"))).doesNotContain("0 broke it");
    assertThat(many.substring(many.indexOf("</header>")))
        .containsOnlyOnce("The promises in detail")
        .contains("0 broke it");
  }

  @Test
  void a_measuring_error_that_is_unknown_or_too_large_is_told_at_once() {
    assertThat(SignedCertificate.of(Certifications.of(2), key).page())
        .doesNotContain("That the times are exact");
    for (Optional<InstrumentError> instrument :
        List.of(
            Optional.<InstrumentError>empty(),
            Optional.of(new InstrumentError(Instant.EPOCH, 20, -2.9, 0.015)))) {
      String page = SignedCertificate.of(Certifications.measuredWith(instrument), key).page();
      assertThat(page.substring(0, page.indexOf("</header>")))
          .contains(
              "That the times are exact: the measuring error is unknown or exceeds its tolerance.");
    }
  }

  /** The one trial was without writes for 2.1 to 4.1 s, at a bound of 5 s. */
  @Test
  void a_measuring_error_too_small_to_change_a_result_is_no_doubt_about_it() {
    var error = new InstrumentError(Instant.EPOCH, 20, 0.028, 0.015);
    String page = SignedCertificate.of(Certifications.measuredWith(Optional.of(error)), key).page();
    assertThat(page.substring(0, page.indexOf("</header>")))
        .contains("they may be off by 28 ms. No result depends on it: each time is at least ");
    assertThat(page)
        .contains("15 ms are tolerated, but no result depends on the difference")
        .doesNotContain("NOT accurate enough");
  }

  @Test
  void the_manual_shows_the_lines_that_the_page_shows() throws Exception {
    Path manual = Path.of(System.getProperty("ordeal.home"), "docs/certificates.md");
    try (var lines = CertificatePage.class.getResourceAsStream("verify.py")) {
      assertThat(Files.readString(manual))
          .contains(new String(Objects.requireNonNull(lines).readAllBytes(), UTF_8));
    }
  }

  /** Pages of other versions keep their own look; their hash is in the signed data. */
  @Test
  void a_page_of_another_version_is_compared_by_its_hash() throws Exception {
    Certification certification = Certifications.of(2);
    String older =
        "<!doctype html><p>Shown.</p>"
            + CertificatePage.ENVELOPE_START
            + CertificatePage.ENVELOPE_END;
    var hash = new Statement.PageHash(0, CertificatePage.hash(older).sha256());
    Statement statement = Statement.of(certification, key.publicKey(), hash);
    String page = CertificatePage.with(older, Envelope.signed(statement.json(), key));
    assertThat(changes(page)).isEmpty();
    assertThat(read(page).hasPageOfOtherVersion()).isTrue();
    assertThat(changes(page.replace("Shown", "shown")))
        .singleElement()
        .asString()
        .contains("the page was changed after it was signed");
  }

  @Test
  void other_files_are_no_certificates() throws Exception {
    assertThat(changes("<html></html>").getFirst()).contains("holds no signed data");
    assertThat(changes("nothing").getFirst()).contains("this is not a certificate");
    assertThat(changes("{\"payloadType\": ").getFirst()).contains("damaged");
    assertThatThrownBy(() -> StoredCertificate.read(folder)).hasMessageContaining("is a folder");
    String other = Envelope.signed("{\"predicateType\":\"x\"}".getBytes(UTF_8), key).json();
    assertThat(changes(other).getFirst()).contains("not an Ordeal certificate");
    assertThatThrownBy(() -> StoredCertificate.read(folder.resolve("none.html")))
        .hasMessageContaining("there is no such file");
  }

  @Test
  void a_newer_certificate_is_refused() throws Exception {
    Envelope good = Envelope.read(SignedCertificate.of(Certifications.of(3), key).data(), "data");
    String newer = new String(good.payloadBytes(), UTF_8).replace("{\"schema\":3", "{\"schema\":5");
    assertThat(changes(Envelope.signed(newer.getBytes(UTF_8), key).json()).getFirst())
        .contains("has format version 5, but this release reads only up to 4");
  }

  @Test
  void the_overall_result_follows_from_the_promises() throws Exception {
    Envelope good = Envelope.read(SignedCertificate.of(Certifications.of(42), key).data(), "data");
    String passed = new String(good.payloadBytes(), UTF_8).replace("FAILED", "PASSED");
    assertThat(changes(Envelope.signed(passed.getBytes(UTF_8), key).json()))
        .singleElement()
        .asString()
        .contains("the overall result does not follow");
  }

  /** The image of the reference agent contains Patroni too. */
  @Test
  void the_version_of_patroni_is_named_only_where_it_ran() {
    Path samples = Path.of("src/test/resources/formats/certified-in-containers");
    Certification reference =
        StoredCertificate.read(samples.resolve("switchover.json")).certification();
    Certification patroni =
        StoredCertificate.read(samples.resolve("patroni-power-loss-within-5s.json"))
            .certification();
    assertThat(reference.tested().versions()).containsKey("patroni");
    assertThat(CertificateSummary.of(reference, key.publicKey()))
        .doesNotContain("patroni 4.1.5")
        .contains("reference-agent 0.1.0", "badge shown\">shown<", "rejected for writes-out");
    assertThat(CertificateSummary.of(patroni, key.publicKey())).contains("patroni 4.1.5");
  }

  @Test
  void a_stored_certificate_of_version_4_keeps_its_lower_bounds() throws Exception {
    for (String form : List.of("html", "json")) {
      StoredCertificate stored =
          StoredCertificate.read(
              Path.of(
                  Objects.requireNonNull(
                          getClass()
                              .getResource("/formats/certificate-of-version-4/certificate." + form))
                      .toURI()));

      assertThat(stored.changes(key.publicKey(), Optional::empty))
          .as("a change of the page must raise CertificatePage.FORMAT")
          .isEmpty();
      assertThat(stored.certification().objectives())
          .extracting(each -> each.distribution().orElseThrow().maximum("s").text())
          .containsExactly("6.78 s", "at least 10.39 s");
    }
  }
}
