package dev.ordeal.agent.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.crypto.spec.PBEParameterSpec;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

/** Reads certificates and keys from PEM files. */
public final class PemFiles {
  private PemFiles() {}

  /**
   * Presents the certificate of this side.
   *
   * @param certificateFile the chain, the own certificate first; may contain the key as well
   * @param keyFile the key, if it is not in {@code certificateFile}
   * @throws IOException when a file cannot be read or has the wrong content
   */
  public static KeyManager[] keyManagers(
      Path certificateFile, Optional<Path> keyFile, Optional<String> keyPassword)
      throws IOException, GeneralSecurityException {
    List<Certificate> chain = certificates(certificateFile);
    PrivateKey key = key(keyFile.orElse(certificateFile), keyPassword);
    char[] password = {};
    KeyStore keys = emptyStore();
    try {
      keys.setEntry(
          "own",
          new KeyStore.PrivateKeyEntry(key, chain.toArray(Certificate[]::new)),
          withoutKeyStretching(password));
    } catch (IllegalArgumentException e) {
      throw new IOException("the private key does not match the certificate " + certificateFile, e);
    }
    var managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    managers.init(keys, password);
    return managers.getKeyManagers();
  }

  /**
   * Trusts what the authorities of {@code authorityFile} have signed; without such a file nothing,
   * not even the JVM's authorities.
   *
   * @throws IOException when the file cannot be read or contains no certificate
   */
  public static TrustManager[] trustManagers(Optional<Path> authorityFile)
      throws IOException, GeneralSecurityException {
    KeyStore authorities = emptyStore();
    if (authorityFile.isPresent()) {
      int number = 0;
      for (Certificate certificate : certificates(authorityFile.get())) {
        authorities.setCertificateEntry("authority" + number++, certificate);
      }
    }
    var managers = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    managers.init(authorities);
    return managers.getTrustManagers();
  }

  /** All certificates of {@code file} in their order. */
  public static List<Certificate> certificates(Path file)
      throws IOException, GeneralSecurityException {
    var factory = CertificateFactory.getInstance("X.509");
    List<Certificate> certificates = new ArrayList<>();
    for (PemBlock block : PemBlock.read(Files.readString(file))) {
      if (block.label().endsWith("CERTIFICATE")) {
        certificates.add(factory.generateCertificate(new ByteArrayInputStream(block.content())));
      }
    }
    if (certificates.isEmpty()) {
      throw new IOException(file + " contains no certificate in PEM format");
    }
    return certificates;
  }

  /** The private key of {@code file}. */
  public static PrivateKey key(Path file, Optional<String> password)
      throws IOException, GeneralSecurityException {
    for (PemBlock block : PemBlock.read(Files.readString(file))) {
      if (block.label().endsWith("PRIVATE KEY")) {
        return PemKey.read(block, password, file.toString());
      }
    }
    throw new IOException(file + " contains no private key in PEM format");
  }

  /**
   * The store exists only in memory and has an empty password, so the default 10,000 iterations
   * would protect nothing. They would delay every new client by over 100 ms of CPU time.
   */
  private static KeyStore.PasswordProtection withoutKeyStretching(char[] password) {
    return new KeyStore.PasswordProtection(
        password, "PBEWithHmacSHA256AndAES_256", new PBEParameterSpec(new byte[16], 1));
  }

  private static KeyStore emptyStore() throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    return store;
  }
}
