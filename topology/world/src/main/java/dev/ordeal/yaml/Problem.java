package dev.ordeal.yaml;

import java.util.regex.Pattern;

/**
 * An error in a file, with a hint on how to fix it.
 *
 * @param message what is wrong, without a full stop
 * @param hint what to do about it; may be empty
 */
public record Problem(Position position, String message, String hint) {
  private static final Pattern CONTROL = Pattern.compile("\\p{Cntrl}");

  /**
   * {@code file:line:column: message; hint}, on one line. Control characters are escaped, since
   * text of the file could otherwise control the terminal.
   */
  @Override
  public String toString() {
    String line = position + ": " + message + (hint.isEmpty() ? "" : "; " + hint);
    return CONTROL
        .matcher(line)
        .replaceAll(letter -> "\\\\u%04X".formatted((int) letter.group().charAt(0)));
  }
}
