package dev.ordeal.agent.tls;

import io.vertx.core.VertxException;
import io.vertx.core.net.impl.pkcs1.PrivateKeyParser;
import java.io.IOException;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.List;
import java.util.Optional;
import javax.crypto.Cipher;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/**
 * Decodes a private key in any format that OpenSSL writes. The JDK decodes PKCS#8, plain or
 * encrypted; Vert.x decodes PKCS#1 ({@code RSA PRIVATE KEY}) and SEC 1 ({@code EC PRIVATE KEY}).
 *
 * <p>The PEM readers of Netty, Vert.x and the JDBC driver do not support {@link
 * TraditionalEncryption}, and the JDK's is a preview API. Bouncy Castle supports everything, but
 * reading one key with it costs at least 13 MiB and about 0.4 s of CPU time, more than the agent
 * has to spare.
 */
final class PemKey {
  private PemKey() {}

  /**
   * @param where its location, for error messages
   */
  static PrivateKey read(PemBlock block, Optional<String> password, String where)
      throws IOException, GeneralSecurityException {
    byte[] content =
        block.encryption().isPresent()
            ? TraditionalEncryption.decrypt(
                block.content(), block.encryption().get(), required(password, where), where)
            : block.content();
    try {
      return switch (block.label()) {
        case "PRIVATE KEY" -> decode(content, where);
        case "RSA PRIVATE KEY" ->
            KeyFactory.getInstance("RSA").generatePrivate(PrivateKeyParser.getRSAKeySpec(content));
        case "EC PRIVATE KEY" ->
            KeyFactory.getInstance("EC").generatePrivate(PrivateKeyParser.getECKeySpec(content));
        case "ENCRYPTED PRIVATE KEY" -> decode(decrypt(content, required(password, where)), where);
        default ->
            throw new IOException(
                where
                    + ": unsupported key type '"
                    + block.label()
                    + "'; use a key in PKCS#8 format");
      };
    } catch (VertxException e) {
      throw new IOException(where + ": invalid private key: " + e.getMessage(), e);
    }
  }

  private static String required(Optional<String> password, String where) throws IOException {
    return password.orElseThrow(
        () -> new IOException(where + ": the private key is encrypted; configure its password"));
  }

  private static PrivateKey decode(byte[] pkcs8, String where) throws GeneralSecurityException {
    var specification = new PKCS8EncodedKeySpec(pkcs8);
    for (String algorithm : List.of("RSA", "EC", "EdDSA")) {
      try {
        return KeyFactory.getInstance(algorithm).generatePrivate(specification);
      } catch (InvalidKeySpecException e) {
        // Not of this algorithm: try the next one.
      }
    }
    throw new InvalidKeySpecException(
        where + ": invalid private key: expected an RSA, EC or EdDSA key");
  }

  private static byte[] decrypt(byte[] content, String password)
      throws IOException, GeneralSecurityException {
    var encrypted = new EncryptedPrivateKeyInfo(content);
    AlgorithmParameters parameters = encrypted.getAlgParameters();
    String algorithm =
        encrypted.getAlgName().equals("PBES2") ? parameters.toString() : encrypted.getAlgName();
    var key =
        SecretKeyFactory.getInstance(algorithm)
            .generateSecret(new PBEKeySpec(password.toCharArray()));
    Cipher cipher = Cipher.getInstance(algorithm);
    cipher.init(Cipher.DECRYPT_MODE, key, parameters);
    return encrypted.getKeySpec(cipher).getEncoded();
  }
}
