package dev.ordeal.terminal;

import java.io.Writer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Escapes control characters, so that titles, names and answers of servers cannot control the
 * terminal. Colour escapes pass if colours are enabled, and are removed otherwise.
 */
public final class EscapingPrinter extends java.io.PrintWriter {
  private static final Pattern COLOUR_ESCAPE = Pattern.compile("\u001b\\[[0-9;]*m");
  static final String CLEAR_LINE = "\r\u001b[2K";

  private final boolean coloursAllowed;

  public EscapingPrinter(Writer to, boolean coloursAllowed) {
    super(to, true);
    this.coloursAllowed = coloursAllowed;
  }

  /** Clears the current line of the terminal. */
  public void clearLine() {
    super.write(CLEAR_LINE, 0, CLEAR_LINE.length());
  }

  @Override
  public void write(String text, int offset, int length) {
    String written = text.substring(offset, offset + length);
    StringBuilder escaped = new StringBuilder();
    Matcher colour = COLOUR_ESCAPE.matcher(written);
    int from = 0;
    while (colour.find()) {
      escaped.append(TerminalText.lines(written.substring(from, colour.start())));
      escaped.append(coloursAllowed ? colour.group() : "");
      from = colour.end();
    }
    escaped.append(TerminalText.lines(written.substring(from)));
    super.write(escaped.toString(), 0, escaped.length());
  }

  @Override
  public void write(char[] characters, int offset, int length) {
    write(new String(characters, offset, length), 0, length);
  }

  @Override
  public void write(int character) {
    write(String.valueOf((char) character), 0, 1);
  }
}
