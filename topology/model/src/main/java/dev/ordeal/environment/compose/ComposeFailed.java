package dev.ordeal.environment.compose;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Compose refused a project, or could not run. The message is one line. */
public final class ComposeFailed extends Exception {
  private static final long serialVersionUID = 1;
  private static final Pattern LINE = Pattern.compile("\\bline (\\d{1,7})\\b");

  public ComposeFailed(String message) {
    super(message);
  }

  /** The line of the compose file that the message names; 1 if it names none. */
  public int line() {
    Matcher line = LINE.matcher(String.valueOf(getMessage()));
    return line.find() ? Math.max(1, Integer.parseInt(line.group(1))) : 1;
  }
}
