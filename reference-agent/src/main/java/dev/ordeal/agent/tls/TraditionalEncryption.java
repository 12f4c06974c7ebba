package dev.ordeal.agent.tls;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Locale;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * The encryption of a PEM block whose header {@code DEK-Info} names a cipher and its initialization
 * vector, as OpenSSL before 3.0 wrote keys by default.
 */
final class TraditionalEncryption {
  private static final int SALT_LENGTH = 8;

  private TraditionalEncryption() {}

  /**
   * Decrypts a block.
   *
   * @param header the value of {@code DEK-Info}, such as {@code AES-256-CBC,199A…}
   * @param where its location, for error messages
   */
  static byte[] decrypt(byte[] content, String header, String password, String where)
      throws IOException, GeneralSecurityException {
    String[] fields = header.split(",", 2);
    String name = fields[0].strip().toUpperCase(Locale.ROOT);
    int keyLength =
        switch (name) {
          case "AES-128-CBC" -> 16;
          case "AES-192-CBC", "DES-EDE3-CBC" -> 24;
          case "AES-256-CBC" -> 32;
          default ->
              throw new IOException(
                  where
                      + ": unsupported key encryption '"
                      + name
                      + "'; convert it with 'openssl pkcs8 -topk8'");
        };
    String algorithm = name.startsWith("AES") ? "AES" : "DESede";
    Cipher cipher = Cipher.getInstance(algorithm + "/CBC/PKCS5Padding");
    byte[] vector = vector(fields, cipher.getBlockSize(), where);
    byte[] key = key(password.getBytes(StandardCharsets.UTF_8), vector, keyLength);
    cipher.init(
        Cipher.DECRYPT_MODE, new SecretKeySpec(key, algorithm), new IvParameterSpec(vector));
    return cipher.doFinal(content);
  }

  private static byte[] vector(String[] fields, int length, String where) throws IOException {
    if (fields.length < 2 || !fields[1].strip().matches("\\p{XDigit}{" + 2 * length + "}")) {
      throw new IOException(where + ": invalid DEK-Info header in the private key");
    }
    return HexFormat.of().parseHex(fields[1].strip());
  }

  /**
   * OpenSSL's {@code EVP_BytesToKey}: MD5 of the password and the salt, continued with each result
   * until the key is long enough. The salt is the beginning of the vector.
   */
  private static byte[] key(byte[] password, byte[] vector, int length)
      throws GeneralSecurityException {
    MessageDigest digest = MessageDigest.getInstance("MD5");
    byte[] key = new byte[length];
    byte[] last = {};
    for (int done = 0; done < length; done += last.length) {
      digest.update(last);
      digest.update(password);
      digest.update(vector, 0, SALT_LENGTH);
      last = digest.digest();
      System.arraycopy(last, 0, key, done, Math.min(last.length, length - done));
    }
    return key;
  }
}
