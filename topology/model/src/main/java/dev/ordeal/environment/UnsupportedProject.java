package dev.ordeal.environment;

import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problem;

/**
 * A user's project cannot be judged as it is. This is bad input and no failure of Ordeal: the
 * message is one line with the reason and a hint, and commands end with exit code 2.
 */
public final class UnsupportedProject extends EnvironmentFailed {
  private static final long serialVersionUID = 1L;

  /**
   * @param message the reason, then a semicolon and a hint; line breaks become spaces
   */
  public UnsupportedProject(String message) {
    super(oneLine(message));
  }

  /** With the place in the user's files that causes it. */
  public UnsupportedProject(Position position, String reason, String hint) {
    this(new Problem(position, oneLine(reason), oneLine(hint)).toString());
  }

  /** The text may quote the output of the user's programs. */
  private static String oneLine(String text) {
    return text.strip().replaceAll("\\s*\\p{Cntrl}[\\s\\p{Cntrl}]*", " ");
  }
}
