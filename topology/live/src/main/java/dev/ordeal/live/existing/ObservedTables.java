package dev.ordeal.live.existing;

import dev.ordeal.environment.plan.DatabaseUrl;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Records the tables of an observation before they are created, so that a later run can drop them.
 */
public final class ObservedTables implements TableRecord {
  private static final String FOLDER = "observation-";

  private final DatabaseUrl url;
  private @Nullable UndoJournal journal;

  ObservedTables(DatabaseUrl url) {
    this.url = url;
  }

  @Override
  public void add(UndoJournal.Entry tables, Consumer<String> notes) throws IOException {
    undoAll(url, notes);
    journal =
        UndoJournal.open(UndoJournal.root().resolve(FOLDER + JournaledDrill.newId())).orElseThrow();
    journal.add(tables);
  }

  /**
   * Drops what ended observations have left at this URL, and reports each result in a line. The
   * login is sent to no other hosts.
   *
   * @param url with what the variables add
   * @return whether nothing is left there
   */
  public static boolean undoAll(DatabaseUrl url, Consumer<String> report) throws IOException {
    boolean isDone = true;
    try (var folders =
        Files.newDirectoryStream(Files.createDirectories(UndoJournal.root()), FOLDER + "*")) {
      for (Path folder : folders) {
        Optional<UndoJournal> ended = UndoJournal.open(folder);
        if (ended.isPresent()) {
          try (UndoJournal journal = ended.get()) {
            isDone &= undo(journal, url, report);
          }
        }
      }
    }
    return isDone;
  }

  private static boolean undo(UndoJournal journal, DatabaseUrl url, Consumer<String> report)
      throws IOException {
    for (UndoJournal.Entry entry : journal.entries()) {
      if (entry
          .place()
          .filter(place ->
              place.hosts().equals(url.hosts())
                  && place.database().equals(url.options().get("dbname")))
          .isPresent()) {
        try {
          OwnTables.drop(url, entry);
        } catch (SQLException e) {
          report.accept("could not remove " + entry.describe() + ": " + OwnTables.reason(e));
          return false;
        }
        journal.remove(entry);
        journal.discardIfEmpty();
        report.accept("removed " + entry.describe() + " of an earlier observation");
      }
    }
    return true;
  }

  @Override
  public Optional<String> cleanUp() throws IOException {
    List<String> lines = new ArrayList<>();
    try (UndoJournal own = journal) {
      return own == null || undo(own, url, lines::add)
          ? Optional.empty()
          : Optional.of(
              lines.getLast() + "; `ordeal undo URL` or the next observation removes them");
    }
  }
}
