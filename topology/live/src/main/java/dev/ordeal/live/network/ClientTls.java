package dev.ordeal.live.network;

import java.io.IOException;
import java.io.StringReader;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;
import org.bouncycastle.util.encoders.DecoderException;

/**
 * TLS for connections to the services of a Compose copy. Servers are not verified: they are reached
 * at the copy's own addresses, which their certificates do not name.
 *
 * @param certificate the client's, with its chain, in PEM format
 * @param key its private key in PEM format; an encrypted one is not used
 */
public record ClientTls(Optional<String> certificate, Optional<String> key) {
  /** Presents no certificate. */
  public static final ClientTls ANONYMOUS = new ClientTls(Optional.empty(), Optional.empty());

  private static final char[] NO_PASSWORD = {};

  /** Presents the certificate if it and its key can be read. */
  public SSLContext context() {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(keyManagers(), new TrustManager[] {trustManager()}, null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java runtime does not support TLS", e);
    }
  }

  /** Accepts every server. */
  public static TrustManager trustManager() {
    return new AnyServer();
  }

  /** None if the certificate or its key cannot be read. */
  public KeyManager[] keyManagers() {
    try {
      List<Certificate> chain = new ArrayList<>();
      for (Object block : blocks(certificate)) {
        if (block instanceof X509CertificateHolder each) {
          chain.add(new JcaX509CertificateConverter().getCertificate(each));
        }
      }
      if (chain.isEmpty()) {
        return new KeyManager[0];
      }
      KeyStore store = KeyStore.getInstance("JKS");
      store.load(null, NO_PASSWORD);
      store.setKeyEntry("client", privateKey(), NO_PASSWORD, chain.toArray(Certificate[]::new));
      var factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
      factory.init(store, NO_PASSWORD);
      return factory.getKeyManagers();
    } catch (GeneralSecurityException | IOException | DecoderException e) {
      // A server that requires the certificate says so in the handshake.
      return new KeyManager[0];
    }
  }

  private PrivateKey privateKey() throws IOException {
    for (Object block : blocks(key)) {
      Object found = block instanceof PEMKeyPair pair ? pair.getPrivateKeyInfo() : block;
      if (found instanceof PrivateKeyInfo unencrypted) {
        return new JcaPEMKeyConverter().getPrivateKey(unencrypted);
      }
    }
    throw new IOException("no unencrypted private key");
  }

  /** The certificates and keys; a file may have other blocks too, such as DH parameters. */
  private static List<Object> blocks(Optional<String> pem) throws IOException {
    // The parser needs each boundary on its own line, without indentation or a byte order mark.
    // Other boundaries are broken up, so that it skips their blocks as comments.
    String lines =
        pem.orElse("")
            .replaceAll("-----(BEGIN|END) (CERTIFICATE|[A-Z ]*PRIVATE KEY)-----|-----", "\n$0\n");
    List<Object> blocks = new ArrayList<>();
    try (var parser = new PEMParser(new StringReader(lines))) {
      for (Object each = parser.readObject(); each != null; each = parser.readObject()) {
        blocks.add(each);
      }
    }
    return blocks;
  }

  @Override
  public String toString() {
    return certificate.isPresent() ? "TLS with a client certificate" : "TLS";
  }

  /** Of the extended kind, or the JDK would still compare the host name. */
  private static final class AnyServer extends X509ExtendedTrustManager {
    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) {
      throw new UnsupportedOperationException("only for clients");
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) {
      checkClientTrusted(chain, type);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) {
      checkClientTrusted(chain, type);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }
}
