package dev.ordeal.certificate;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.ordeal.certificate.Certification.Result;
import dev.ordeal.evidence.StoredJson;
import dev.ordeal.evidence.UnreadableEvidence;
import dev.ordeal.safety.SafetyFinding;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * The signed data: an in-toto statement with the predicate <a
 * href="https://github.com/in-toto/attestation/blob/main/spec/predicates/test-result.md">test
 * result</a>, so that tools that know nothing of Ordeal can apply their rules to it.
 *
 * @param type the version of the statement
 * @param subject what was tested: images and files
 */
record Statement(
    @JsonProperty("_type") String type,
    List<Resource> subject,
    String predicateType,
    TestResult predicate) {
  static final String TYPE = "https://in-toto.io/Statement/v1";
  static final String PREDICATE_TYPE = "https://in-toto.io/attestation/test-result/v0.1";
  private static final String SHA256 = "sha256";
  static final String IMAGE = "image ";

  Statement {
    subject = List.copyOf(subject);
  }

  /** A file or an image with its hash. */
  record Resource(String name, SortedMap<String, String> digest) {
    Resource {
      digest = new TreeMap<>(digest);
    }

    static Resource of(String name, String sha256) {
      var digest = new TreeMap<String, String>();
      digest.put(SHA256, sha256);
      return new Resource(name, digest);
    }
  }

  /**
   * The predicate.
   *
   * @param result {@code PASSED} only if everything was shown: what was not shown has not passed
   * @param warnedTests violations, safety facts that were not observed, and any overload; absent in
   *     certificates of version 1
   * @param ordealCertification an extension field, as the specification allows
   */
  record TestResult(
      String result,
      List<Resource> configuration,
      List<String> passedTests,
      Optional<List<String>> warnedTests,
      List<String> failedTests,
      Details ordealCertification) {
    TestResult {
      configuration = List.copyOf(configuration);
      passedTests = List.copyOf(passedTests);
      failedTests = List.copyOf(failedTests);
    }
  }

  /**
   * Ordeal's own data.
   *
   * @param publicKey the SubjectPublicKeyInfo of the signer in Base64; proves nothing by itself
   * @param page the page that was made from this data
   */
  record Details(Certification certification, String publicKey, PageHash page) {}

  /**
   * The hash of the page without the envelope in it.
   *
   * @param format the version of the page, {@link CertificatePage#FORMAT}
   */
  record PageHash(int format, String sha256) {}

  static Statement of(Certification certification, VerificationKey signer, PageHash page) {
    List<String> passed = new ArrayList<>();
    List<String> failed = new ArrayList<>();
    certification
        .objectives()
        .forEach(objective ->
            (objective.result() == Result.SHOWN ? passed : failed)
                .add(CertificateText.objective(objective)));
    certification
        .inEveryTrial()
        .forEach(promise ->
            (promise.result() == Result.SHOWN ? passed : failed)
                .add(CertificateText.inEveryTrial(promise)));
    return new Statement(
        TYPE,
        subject(certification),
        PREDICATE_TYPE,
        new TestResult(
            result(certification),
            resources(certification.tested().files()),
            passed,
            Optional.of(
                TrialSafety.findings(certification).stream()
                    .filter(SafetyFinding::isWarning)
                    .map(SafetyFinding::line)
                    .toList()),
            failed,
            new Details(certification, signer.encoded(), page)));
  }

  /** The result for other tools. */
  static String result(Certification certification) {
    return certification.result() == Result.SHOWN ? "PASSED" : "FAILED";
  }

  /** The images; for a simulation, which has none, the files. */
  private static List<Resource> subject(Certification certification) {
    List<Resource> images = new ArrayList<>();
    certification
        .tested()
        .versions()
        .forEach((name, version) -> {
          if (name.startsWith(IMAGE) && version.matches(SHA256 + ":[0-9a-f]{64}")) {
            images.add(
                Resource.of(
                    name.substring(IMAGE.length()), version.substring(SHA256.length() + 1)));
          }
        });
    return images.isEmpty()
        ? resources(
            certification.tested().files().stream()
                .filter(file -> file.kind() != FileKind.OBJECTIVES)
                .toList())
        : images;
  }

  private static List<Resource> resources(List<TestedFile> files) {
    return files.stream().map(file -> Resource.of(file.path(), file.sha256())).toList();
  }

  byte[] json() {
    return StoredJson.LINES.writeValueAsBytes(this);
  }

  /**
   * Reads what {@link #json} wrote.
   *
   * @param source the file, for messages
   * @throws UnreadableEvidence when it is not a certificate of this or an older version
   */
  static Statement read(byte[] json, String source) {
    try {
      JsonNode root = StoredJson.LINES.readTree(new String(json, StandardCharsets.UTF_8));
      JsonNode details = root.path("predicate").path("ordealCertification");
      int version = details.path("certification").path("schema").asInt(0);
      if (!root.path("predicateType").asString("").equals(PREDICATE_TYPE) || version < 1) {
        throw new UnreadableEvidence(
            source
                + ":1:1: the signed data is not an Ordeal certificate; specify a file that `ordeal"
                + " certify` wrote");
      }
      if (version > Certification.SCHEMA) {
        throw new UnreadableEvidence(
            "%s:1:1: the certificate has format version %d, but this release reads only up to %d; upgrade Ordeal"
                .formatted(source, version, Certification.SCHEMA));
      }
      details.path("certification").path("trials").forEach(OlderTrials::upgrade);
      return StoredJson.LINES.treeToValue(root, Statement.class);
    } catch (JacksonException | IllegalArgumentException damaged) {
      throw new UnreadableEvidence(
          source + ":1:1: the signed data is damaged; get a new copy of the certificate", damaged);
    }
  }
}
