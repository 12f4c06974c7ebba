package dev.ordeal.certificate;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.ordeal.evidence.Sha256;
import dev.ordeal.evidence.StoredJson;
import dev.ordeal.evidence.UnreadableEvidence;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JacksonException;

/**
 * The page of a drill record, with a signed in-toto statement in it. The subject of that statement
 * is the rest of the page.
 *
 * @param signer the key in the page, which proves nothing by itself
 */
public record SignedDrillRecord(DrillRecord record, VerificationKey signer) {
  private static final String PREDICATE_TYPE = "urn:ordeal:drill-record";

  private record Payload(
      @JsonProperty("_type") String type,
      List<Statement.Resource> subject,
      String predicateType,
      Content predicate) {}

  private record Content(DrillRecord drill, String publicKey) {}

  public static String page(DrillRecord record, SigningKey key) {
    String page = record.page(key.publicKey());
    var payload =
        new Payload(
            Statement.TYPE,
            subject(page),
            PREDICATE_TYPE,
            new Content(record, key.publicKey().encoded()));
    return CertificatePage.with(
        page, Envelope.signed(StoredJson.LINES.writeValueAsBytes(payload), key));
  }

  private static List<Statement.Resource> subject(String page) {
    return List.of(
        Statement.Resource.of(DrillRecord.FILE, Sha256.of(page.getBytes(StandardCharsets.UTF_8))));
  }

  /**
   * Empty if the file is something else.
   *
   * @throws UnreadableEvidence if it was changed after it was signed
   */
  public static Optional<SignedDrillRecord> read(Path file) {
    String page = StoredCertificate.text(file);
    int start = page.indexOf(CertificatePage.ENVELOPE_START);
    int from = start + CertificatePage.ENVELOPE_START.length();
    int to = start < 0 ? -1 : page.indexOf(CertificatePage.ENVELOPE_END, from);
    if (to < 0) {
      return Optional.empty();
    }
    Envelope envelope = Envelope.read(page.substring(from, to), file.toString());
    if (!new String(envelope.payloadBytes(), StandardCharsets.UTF_8)
        .contains("\"predicateType\":\"" + PREDICATE_TYPE + "\"")) {
      return Optional.empty();
    }
    try {
      Payload payload = StoredJson.LINES.readValue(envelope.payloadBytes(), Payload.class);
      var signer =
          VerificationKey.of(
              Base64.getDecoder().decode(payload.predicate.publicKey), file.toString());
      if (!envelope.isSignedBy(signer)
          || !envelope.keyId().equals(signer.fingerprint())
          || !payload.subject.equals(subject(page.substring(0, from) + page.substring(to)))) {
        throw new UnreadableEvidence(
            file + ":1:1: the drill record was changed after it was signed");
      }
      if (payload.predicate.drill.schema() > DrillRecord.SCHEMA) {
        throw new UnreadableEvidence(
            file + ":1:1: the drill record has a newer format; upgrade Ordeal");
      }
      return Optional.of(new SignedDrillRecord(payload.predicate.drill, signer));
    } catch (JacksonException | IllegalArgumentException damaged) {
      throw new UnreadableEvidence(
          file + ":1:1: the signed data is damaged; get a new copy of the record", damaged);
    }
  }
}
