package dev.ordeal.certify;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A part of the planned trials: each {@code of}th one, beginning with number {@code number}. */
public record Shard(int number, int of) {
  public static final Shard ALL = new Shard(1, 1);

  private static final Pattern FORM = Pattern.compile("(\\d{1,4})/(\\d{1,4})");

  /** The shard written as {@code 3/20}; empty if there is no such one. */
  public static Optional<Shard> read(String text) {
    Matcher parts = FORM.matcher(text);
    if (!parts.matches()) {
      return Optional.empty();
    }
    var shard = new Shard(Integer.parseInt(parts.group(1)), Integer.parseInt(parts.group(2)));
    return shard.number >= 1 && shard.number <= shard.of ? Optional.of(shard) : Optional.empty();
  }

  /** Whether it has the trial at {@code index}, counted from 0. */
  public boolean has(long index) {
    return index % of == number - 1;
  }

  @Override
  public String toString() {
    return number + "/" + of;
  }
}
