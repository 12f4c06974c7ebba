package dev.ordeal.evidence;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** Computes and compares SHA-256 hashes of files. */
public final class Sha256 {
  private static final int SHOWN = 12;

  private Sha256() {}

  /** The hash as 64 hexadecimal digits. */
  public static String of(byte[] bytes) {
    return HexFormat.of().formatHex(digest().digest(bytes));
  }

  /** The hash of a file, which is not read into memory as a whole. */
  public static String of(Path file) throws IOException {
    MessageDigest digest = digest();
    try (var in = Files.newInputStream(file);
        var out = new DigestOutputStream(OutputStream.nullOutputStream(), digest)) {
      in.transferTo(out);
    }
    return HexFormat.of().formatHex(digest.digest());
  }

  private static MessageDigest digest() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has SHA-256", e);
    }
  }

  /**
   * Whether {@code hash} is that of {@code bytes}, or of the same text with LF or CRLF line ends:
   * version control may convert them, and they have no meaning in YAML and JSON.
   */
  public static boolean matches(String hash, byte[] bytes) {
    if (hash.equals(of(bytes))) {
      return true;
    }
    String text = new String(bytes, StandardCharsets.ISO_8859_1).replace("\r\n", "\n");
    return hash.equals(of(text.getBytes(StandardCharsets.ISO_8859_1)))
        || hash.equals(of(text.replace("\n", "\r\n").getBytes(StandardCharsets.ISO_8859_1)));
  }

  /** The first digits of the hash, enough to distinguish files. */
  public static String brief(String hash) {
    return hash.length() <= SHOWN ? hash : hash.substring(0, SHOWN) + "…";
  }
}
