package dev.ordeal.live.existing;

import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;

/** Makes sure that the tables of a run are removed, even if Ordeal is killed. */
public interface TableRecord {
  /**
   * Called before they are created.
   *
   * @param notes receives what users should know
   */
  void add(UndoJournal.Entry tables, Consumer<String> notes) throws IOException;

  /** Removes them; returns what the user has to do if that fails. */
  Optional<String> cleanUp() throws IOException;
}
