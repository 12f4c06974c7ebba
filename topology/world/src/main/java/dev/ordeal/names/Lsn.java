package dev.ordeal.names;

import java.util.HexFormat;
import java.util.Locale;

/**
 * A WAL position in bytes, compared as unsigned. Written as PostgreSQL writes {@code pg_lsn}: two
 * hexadecimal halves, {@code 0/3000060}.
 */
public record Lsn(long bytes) implements Comparable<Lsn> {
  /**
   * @throws IllegalArgumentException when {@code text} is not two hexadecimal halves of at most
   *     eight digits each
   */
  public static Lsn parse(String text) {
    int slash = text.indexOf('/');
    if (slash < 1 || slash > 8 || text.length() - slash - 1 > 8 || slash == text.length() - 1) {
      throw new IllegalArgumentException(
          "invalid LSN '" + text + "'; expected a value such as 0/3000060");
    }
    long high = HexFormat.fromHexDigitsToLong(text, 0, slash);
    long low = HexFormat.fromHexDigitsToLong(text, slash + 1, text.length());
    return new Lsn(high << 32 | low);
  }

  /** The bytes from {@code other} to this position; negative if {@code other} is ahead. */
  public long minus(Lsn other) {
    return bytes - other.bytes;
  }

  @Override
  public int compareTo(Lsn other) {
    return Long.compareUnsigned(bytes, other.bytes);
  }

  @Override
  public String toString() {
    // Called for every server probe; String.format would parse its pattern each time.
    return (Long.toHexString(bytes >>> 32) + '/' + Long.toHexString(bytes & 0xFFFF_FFFFL))
        .toUpperCase(Locale.ROOT);
  }
}
