package dev.ordeal.live.security;

import dev.ordeal.live.network.ClientTls;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.IPAddress;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemWriter;

/** Issues certificates. Its own key exists only in memory. */
public final class CertificateAuthority {
  /** On both sides of the present, so that a skewed clock invalidates no certificate. */
  static final Duration VALIDITY = Duration.ofDays(400);

  private static final X500Principal NAME = new X500Principal("CN=Ordeal test authority");

  private final Instant created;
  private final KeyPair keys = newKeys();
  private final AtomicLong serials = new AtomicLong();
  private final String certificate;

  /** A certificate and its key, in PEM format. */
  public record Issued(BigInteger serial, String certificate, String key) {
    /** The content of one file, so that no reader can see a key with the wrong certificate. */
    public String bundle() {
      return certificate + key;
    }

    /** For a client that presents it. */
    public ClientTls client() {
      return new ClientTls(Optional.of(certificate), Optional.of(key));
    }

    @Override
    public String toString() {
      return "certificate " + serial;
    }
  }

  private interface Extensions {
    void addTo(X509v3CertificateBuilder certificate) throws IOException;
  }

  public CertificateAuthority(Instant now) {
    created = now;
    certificate =
        sign(
                NAME,
                keys,
                now.plus(VALIDITY),
                builder ->
                    builder
                        .addExtension(Extension.basicConstraints, true, new BasicConstraints(true))
                        .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign)))
            .certificate();
  }

  /** Its own certificate, in PEM format. */
  public String certificate() {
    return certificate;
  }

  /**
   * A new key with a certificate for servers and clients.
   *
   * @param names host names and IP addresses
   */
  public Issued issue(String subject, List<String> names, Instant notAfter) {
    GeneralName[] alternatives =
        names.stream()
            .map(name ->
                new GeneralName(
                    IPAddress.isValidIPv4(name) ? GeneralName.iPAddress : GeneralName.dNSName,
                    name))
            .toArray(GeneralName[]::new);
    KeyPurposeId[] purposes = {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth};
    return sign(
        new X500Principal(subject),
        newKeys(),
        notAfter,
        builder ->
            builder
                .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature))
                .addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes))
                .addExtension(
                    Extension.subjectAlternativeName, false, new GeneralNames(alternatives)));
  }

  /** Python 3.13 rejects certificates without key identifiers. */
  private Issued sign(X500Principal subject, KeyPair own, Instant notAfter, Extensions extensions) {
    var serial = BigInteger.valueOf(serials.incrementAndGet());
    var builder =
        new JcaX509v3CertificateBuilder(
            NAME,
            serial,
            Date.from(created.minus(VALIDITY)),
            Date.from(notAfter),
            subject,
            own.getPublic());
    try {
      var identifiers = new JcaX509ExtensionUtils();
      builder.addExtension(
          Extension.subjectKeyIdentifier,
          false,
          identifiers.createSubjectKeyIdentifier(own.getPublic()));
      builder.addExtension(
          Extension.authorityKeyIdentifier,
          false,
          identifiers.createAuthorityKeyIdentifier(keys.getPublic()));
      extensions.addTo(builder);
      byte[] signed =
          builder
              .build(new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate()))
              .getEncoded();
      return new Issued(serial, pem("CERTIFICATE", signed), privateKey(own));
    } catch (GeneralSecurityException | IOException | OperatorCreationException e) {
      throw new IllegalStateException("could not issue a certificate for " + subject, e);
    }
  }

  static KeyPair newKeys() {
    try {
      var generator = KeyPairGenerator.getInstance("EC");
      generator.initialize(new ECGenParameterSpec("secp256r1"));
      return generator.generateKeyPair();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java runtime does not support the curve P-256", e);
    }
  }

  static String privateKey(KeyPair keys) {
    return pem("PRIVATE KEY", keys.getPrivate().getEncoded());
  }

  private static String pem(String label, byte[] content) {
    var text = new StringWriter();
    try (var writer = new PemWriter(text)) {
      writer.writeObject(new PemObject(label, content));
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return text.toString();
  }
}
