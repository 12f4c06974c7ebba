package dev.ordeal.evidence;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.stream.Stream;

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
    try {
      return hash.equals(of(bytes)) || matchesConverted(hash, new ByteArrayInputStream(bytes));
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  /** The same for a file, which is not read into memory as a whole. */
  public static boolean matches(String hash, Path file) throws IOException {
    if (hash.equals(of(file))) {
      return true;
    }
    try (var in = new BufferedInputStream(Files.newInputStream(file))) {
      return matchesConverted(hash, in);
    }
  }

  private static boolean matchesConverted(String hash, InputStream text) throws IOException {
    MessageDigest unix = digest();
    MessageDigest windows = digest();
    int previous = -1;
    int next;
    do {
      next = text.read();
      if (previous == '\n') {
        windows.update((byte) '\r');
      }
      if (previous >= 0 && !(previous == '\r' && next == '\n')) {
        unix.update((byte) previous);
        windows.update((byte) previous);
      }
      previous = next;
    } while (next >= 0);
    return Stream.of(unix, windows)
        .anyMatch(each -> hash.equals(HexFormat.of().formatHex(each.digest())));
  }

  /** The first digits of the hash, enough to distinguish files. */
  public static String brief(String hash) {
    return hash.length() <= SHOWN ? hash : hash.substring(0, SHOWN) + "…";
  }
}
