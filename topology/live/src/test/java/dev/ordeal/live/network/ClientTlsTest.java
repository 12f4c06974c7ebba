package dev.ordeal.live.network;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.live.security.CertificateAuthority;
import java.io.StringWriter;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.X509KeyManager;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.junit.jupiter.api.Test;

class ClientTlsTest {
  private static final String OTHER_BLOCK =
      "-----BEGIN DH PARAMETERS-----\nMAYCARcCAQI=\n-----END DH PARAMETERS-----\n";

  private final CertificateAuthority.Issued issued =
      new CertificateAuthority(Instant.EPOCH).issue("CN=a", List.of("a"), Instant.EPOCH);

  private static KeyManager[] read(String bundle) {
    return new ClientTls(Optional.of(bundle), Optional.of(bundle)).keyManagers();
  }

  private static PrivateKey key(String bundle) {
    return ((X509KeyManager) read(bundle)[0]).getPrivateKey("client");
  }

  @Test
  void a_bundle_is_read_however_it_was_put_together_and_saved() {
    PrivateKey key = key(issued.bundle());

    assertThat(key).isNotNull();
    assertThat(key("\uFEFF" + issued.bundle().replace("\n", "\r\n"))).isEqualTo(key);
    assertThat(key(issued.key().strip() + issued.certificate())).isEqualTo(key);
    assertThat(key("Bag Attributes: a\n" + OTHER_BLOCK + issued.bundle().indent(2))).isEqualTo(key);
  }

  @Test
  void a_damaged_or_missing_key_presents_no_certificate() {
    assertThat(read(issued.certificate())).isEmpty();
    assertThat(read(issued.certificate() + issued.key().replaceFirst("\n....", "\n"))).isEmpty();
    assertThat(read(issued.certificate() + issued.key().replaceFirst("\n.", "\n!"))).isEmpty();
  }

  @Test
  void a_key_in_the_traditional_format_of_openssl_is_read() throws Exception {
    PrivateKey key = KeyPairGenerator.getInstance("RSA").generateKeyPair().getPrivate();
    var text = new StringWriter();
    try (var writer = new JcaPEMWriter(text)) {
      writer.writeObject(key);
    }

    assertThat(text.toString()).startsWith("-----BEGIN RSA PRIVATE KEY");
    assertThat(key(issued.certificate() + text)).isEqualTo(key);
  }
}
