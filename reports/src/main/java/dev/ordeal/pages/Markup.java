package dev.ordeal.pages;

import java.util.regex.Pattern;

/** Escapes untrusted text for XML and HTML documents. */
public final class Markup {
  /**
   * Characters that XML does not allow, and those that change the direction of surrounding text.
   */
  private static final Pattern UNSAFE =
      Pattern.compile(
          "[\\p{Cc}\\p{Cs}\\ufffe\\uffff\\u2028\\u2029\\u202a-\\u202e\\u2066-\\u2069&&[^\\t\\n\\r]]");

  private Markup() {}

  /** {@code document} with a visible escape, such as {@code \x1b}, for every unsafe character. */
  public static String readable(String document) {
    return UNSAFE.matcher(document).replaceAll(found -> escape(found.group().charAt(0)));
  }

  private static String escape(char character) {
    // A backslash must be escaped in a regular expression's replacement.
    return (character < 0x100 ? "\\\\x%02x" : "\\\\u%04x").formatted((int) character);
  }
}
