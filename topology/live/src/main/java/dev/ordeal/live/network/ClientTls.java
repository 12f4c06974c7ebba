package dev.ordeal.live.network;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * TLS for connections to the services of a copy. Servers are not verified: they are reached at the
 * copy's own addresses, which their certificates do not name.
 *
 * @param certificate the client's, with its chain, in PEM format
 * @param key its private key in PEM format; an encrypted one is not used
 */
public record ClientTls(Optional<String> certificate, Optional<String> key) {
  /** Presents no certificate. */
  public static final ClientTls ANONYMOUS = new ClientTls(Optional.empty(), Optional.empty());

  private static final char[] NO_PASSWORD = {};
  private static final int SEQUENCE = 0x30;
  private static final int OCTET_STRING = 0x04;
  private static final byte[] VERSION_0 = {2, 1, 0};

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
      for (byte[] block : blocks(certificate, "CERTIFICATE")) {
        chain.add(
            CertificateFactory.getInstance("X.509")
                .generateCertificate(new ByteArrayInputStream(block)));
      }
      if (chain.isEmpty()) {
        return new KeyManager[0];
      }
      KeyStore store = KeyStore.getInstance("JKS");
      store.load(null, NO_PASSWORD);
      PrivateKey own = privateKey(chain.getFirst().getPublicKey());
      store.setKeyEntry("client", own, NO_PASSWORD, chain.toArray(Certificate[]::new));
      var factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
      factory.init(store, NO_PASSWORD);
      return factory.getKeyManagers();
    } catch (GeneralSecurityException | IOException e) {
      // A server that requires the certificate says so in the handshake.
      return new KeyManager[0];
    }
  }

  private PrivateKey privateKey(PublicKey counterpart) throws GeneralSecurityException {
    byte[] pkcs8 =
        blocks(key, "PRIVATE KEY").stream()
            .findFirst()
            .or(() ->
                blocks(key, "(?:RSA|EC) PRIVATE KEY").stream()
                    .findFirst()
                    .map(traditional -> toPkcs8(traditional, counterpart)))
            .orElseThrow(() -> new GeneralSecurityException("no unencrypted private key"));
    return KeyFactory.getInstance(counterpart.getAlgorithm())
        .generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
  }

  /** PKCS #8 is OpenSSL's traditional key after the algorithm, with which a public key begins. */
  private static byte[] toPkcs8(byte[] traditional, PublicKey counterpart) {
    byte[] encoded = counterpart.getEncoded();
    int start = 2 + (encoded[1] < 0 ? encoded[1] & 0x7f : 0);
    byte[] algorithm = Arrays.copyOfRange(encoded, start, start + 2 + encoded[start + 1]);
    return der(SEQUENCE, VERSION_0, algorithm, der(OCTET_STRING, traditional));
  }

  private static byte[] der(int tag, byte[]... parts) {
    int length = Arrays.stream(parts).mapToInt(part -> part.length).sum();
    var out = new ByteArrayOutputStream();
    out.write(tag);
    if (length > 0xff) {
      out.write(0x82);
      out.write(length >> 8);
    } else if (length > 0x7f) {
      out.write(0x81);
    }
    out.write(length);
    Arrays.stream(parts).forEach(out::writeBytes);
    return out.toByteArray();
  }

  private static List<byte[]> blocks(Optional<String> pem, String label) {
    return Pattern.compile("-----BEGIN " + label + "-----([\\sA-Za-z0-9+/]+)[=\\s]*-----END")
        .matcher(pem.orElse(""))
        .results()
        .map(block -> Base64.getMimeDecoder().decode(block.group(1)))
        .toList();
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
