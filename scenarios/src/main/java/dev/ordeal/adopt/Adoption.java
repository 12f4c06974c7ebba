package dev.ordeal.adopt;

import java.util.List;

/**
 * The result of {@code adopt}: an environment file for a Compose project, with a summary. Contains
 * no password that the user has not written into a draft.
 *
 * @param text the file
 * @param summary what it says, for the user to check
 */
public record Adoption(String text, List<Line> summary) {
  public Adoption {
    summary = List.copyOf(summary);
  }

  /**
   * @param subject a word for the part of the environment, such as {@code node}
   */
  public record Line(String subject, String text) {
    @Override
    public String toString() {
      return "%-12s %s".formatted(subject, text);
    }
  }
}
