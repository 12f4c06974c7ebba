package dev.ordeal.certificate;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.evidence.UnreadableEvidence;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EnvelopeTest {
  @TempDir Path folder;

  /** The example of the protocol. */
  @Test
  void the_pre_authentication_encoding_is_that_of_the_specification() {
    assertThat(
            new String(
                Envelope.preAuthenticationEncoding(
                    "http://example.com/HelloWorld", "hello world".getBytes(UTF_8)),
                UTF_8))
        .isEqualTo("DSSEv1 29 http://example.com/HelloWorld 11 hello world");
    assertThat(new String(Envelope.preAuthenticationEncoding("ü", "é".getBytes(UTF_8)), UTF_8))
        .as("lengths are in bytes")
        .isEqualTo("DSSEv1 2 ü 2 é");
  }

  /** The signature was computed by another implementation, Python's cryptography. */
  @Test
  void a_known_key_gives_the_known_signature() throws Exception {
    var envelope = Envelope.signed("hello world".getBytes(UTF_8), Certifications.key(folder));
    assertThat(envelope.json())
        .isEqualTo(
            """
            {"payloadType":"application/vnd.in-toto+json","payload":"aGVsbG8gd29ybGQ=",\
            "signatures":[{"keyid":"06e3fd8fda29bb60ab59557de61edb0aecdb231134be30e75b455f8e1b792fa9",\
            "sig":"4203l/ZThBlTiadsB6s3Iud5MGtGitTQgxji9O/4TcStQtc94u68vzw6OngSbaVq5RDm5gVrufUNpneSHomcBg=="}]}\
            """);
  }

  @Test
  void what_was_written_is_read_even_if_it_was_indented() throws Exception {
    SigningKey key = Certifications.key(folder);
    var envelope = Envelope.signed("hello".getBytes(UTF_8), key);
    assertThat(Envelope.read(envelope.json(), "file")).isEqualTo(envelope);
    assertThat(Envelope.read(envelope.json().replace(",", ",\n  "), "file")).isEqualTo(envelope);
    assertThat(envelope.isSignedBy(key.publicKey())).isTrue();
    assertThat(Envelope.signed("hallo".getBytes(UTF_8), key).signature())
        .isNotEqualTo(envelope.signature());
  }

  @Test
  void what_no_signature_covers_is_refused() throws Exception {
    String json = Envelope.signed("hello".getBytes(UTF_8), Certifications.key(folder)).json();
    for (String changed :
        List.of(
            "",
            "[]",
            "{}",
            json.substring(1),
            json.replace("in-toto", "other"),
            json.replace("{\"keyid\"", "{\"note\":\"passed\",\"keyid\""),
            // Decodes to the same bytes.
            json.replace("aGVsbG8=", "aGVsbG9="),
            json.replace("aGVsbG8=", "*"))) {
      assertThat(changed).isNotEqualTo(json);
      assertThatThrownBy(() -> Envelope.read(changed, "file"))
          .as(changed)
          .isInstanceOf(UnreadableEvidence.class)
          .hasMessageStartingWith("file:1:1: ");
    }
  }

  @Test
  void the_order_of_keys_does_not_matter() throws Exception {
    var envelope = Envelope.signed("hello".getBytes(UTF_8), Certifications.key(folder));
    String sorted =
        """
        {"payload":"%s","payloadType":"%s","signatures":[{"sig":"%s","keyid":"%s"}]}
        """
            .formatted(
                envelope.payload(), envelope.payloadType(), envelope.signature(), envelope.keyId());
    assertThat(Envelope.read(sorted, "file")).isEqualTo(envelope);
    assertThatThrownBy(() -> Envelope.read("{\"payload\":\"eA==\"," + sorted.substring(1), "file"))
        .as("other tools may read the first of two payloads")
        .isInstanceOf(UnreadableEvidence.class);
  }
}
