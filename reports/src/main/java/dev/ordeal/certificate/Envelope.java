package dev.ordeal.certificate;

import dev.ordeal.evidence.UnreadableEvidence;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A DSSE envelope with one signature: <a
 * href="https://github.com/secure-systems-lab/dsse/blob/master/protocol.md">the protocol</a>.
 *
 * @param payload in Base64, as is {@code signature}
 * @param keyId a hint only; here the fingerprint of the key
 */
record Envelope(String payloadType, String payload, String keyId, String signature) {
  /** The type of an in-toto statement. */
  static final String IN_TOTO = "application/vnd.in-toto+json";

  private static final JsonMapper JSON =
      JsonMapper.builder().enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION).build();

  static Envelope signed(byte[] payload, SigningKey key) {
    return new Envelope(
        IN_TOTO,
        encode(payload),
        key.publicKey().fingerprint(),
        encode(key.sign(preAuthenticationEncoding(IN_TOTO, payload))));
  }

  /** What is signed: type and payload, each with its length, so that they cannot be confused. */
  static byte[] preAuthenticationEncoding(String type, byte[] payload) {
    byte[] typeBytes = type.getBytes(StandardCharsets.UTF_8);
    // %d would follow the user's locale, which may have other digits.
    byte[] head =
        "DSSEv1 %s %s %s "
            .formatted(typeBytes.length, type, payload.length)
            .getBytes(StandardCharsets.UTF_8);
    return ByteBuffer.allocate(head.length + payload.length).put(head).put(payload).array();
  }

  /** One line; Base64 and hexadecimal digits cannot end the element of a page. */
  String json() {
    return "{\"payloadType\":\"%s\",\"payload\":\"%s\",\"signatures\":[{\"keyid\":\"%s\",\"sig\":\"%s\"}]}"
        .formatted(payloadType, payload, keyId, signature);
  }

  /**
   * Reads what {@link #json} wrote; white space and the order of keys do not matter.
   *
   * @param source the file, for messages
   * @throws UnreadableEvidence when anything in it is different, since no signature covers that
   */
  static Envelope read(String text, String source) {
    Envelope envelope;
    boolean canonical;
    try {
      JsonNode root = JSON.readTree(text);
      JsonNode signature = root.path("signatures").path(0);
      envelope =
          new Envelope(
              root.path("payloadType").asString(""),
              root.path("payload").asString(""),
              signature.path("keyid").asString(""),
              signature.path("sig").asString(""));
      // The last digit of Base64 has bits that mean nothing.
      canonical =
          envelope.payloadType.equals(IN_TOTO)
              && JSON.readTree(envelope.json()).equals(root)
              && encode(envelope.payloadBytes()).equals(envelope.payload)
              && encode(envelope.signatureBytes()).equals(envelope.signature);
    } catch (JacksonException | IllegalArgumentException damaged) {
      throw new UnreadableEvidence(
          source + ":1:1: the signed data is damaged; get a new copy of the certificate", damaged);
    }
    if (!canonical) {
      throw new UnreadableEvidence(
          source + ":1:1: the signature envelope was changed; get a new copy of the certificate");
    }
    return envelope;
  }

  private static String encode(byte[] bytes) {
    return Base64.getEncoder().encodeToString(bytes);
  }

  byte[] payloadBytes() {
    return Base64.getDecoder().decode(payload);
  }

  private byte[] signatureBytes() {
    return Base64.getDecoder().decode(signature);
  }

  /** Whether the payload was signed by {@code key}. */
  boolean isSignedBy(VerificationKey key) {
    return key.verifies(preAuthenticationEncoding(payloadType, payloadBytes()), signatureBytes());
  }
}
