package dev.ordeal.yaml;

import java.util.regex.Pattern;

/**
 * An error in a file, with a hint on how to fix it.
 *
 * @param wrong what is wrong, without a full stop
 * @param meant what to do about it; may be empty
 */
public record Problem(Position position, String wrong, String meant) {
  private static final Pattern CONTROL = Pattern.compile("\\p{Cntrl}");

  /**
   * {@code file:line:column: message; hint}, on one line. Control characters are escaped, since
   * text of the file could otherwise control the terminal.
   */
  @Override
  public String toString() {
    String line = position + ": " + wrong + (meant.isEmpty() ? "" : "; " + meant);
    return CONTROL
        .matcher(line)
        .replaceAll(letter -> "\\\\u%04X".formatted((int) letter.group().charAt(0)));
  }
}
