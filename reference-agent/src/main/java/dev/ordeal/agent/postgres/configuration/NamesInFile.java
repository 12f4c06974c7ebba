package dev.ordeal.agent.postgres.configuration;

import java.util.Optional;

/**
 * {@code synchronous_standby_names} in the configuration file. The counters tell a value from an
 * earlier equal one, since a server process may have read what was in between.
 *
 * @param text empty unless the agent manages the parameter
 * @param complete false until the file has been written
 * @param changes number of values so far
 * @param emptied number of those with which commits may wait for no standby
 */
public record NamesInFile(Optional<String> text, boolean complete, long changes, long emptied) {
  static final NamesInFile UNKNOWN = new NamesInFile(Optional.empty(), false, 0, 0);

  NamesInFile writing(Optional<String> next) {
    return next.equals(text)
        ? this
        : new NamesInFile(next, false, changes + 1, emptied + (isEmpty(next) ? 1 : 0));
  }

  NamesInFile written() {
    return new NamesInFile(text, true, changes, emptied);
  }

  /** Whether the file is known to have this value. */
  public boolean are(String names) {
    return complete && text.equals(Optional.of(names));
  }

  /** Whether every value from {@code earlier} to this one named a standby. */
  public boolean neverEmptySince(NamesInFile earlier) {
    return !isEmpty(earlier.text) && emptied == earlier.emptied;
  }

  private static boolean isEmpty(Optional<String> names) {
    return names.orElse("").isEmpty();
  }
}
