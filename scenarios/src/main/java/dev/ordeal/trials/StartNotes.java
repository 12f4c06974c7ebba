package dev.ordeal.trials;

import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.NotedFact;
import dev.ordeal.evidence.Phase;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Passes on the notes that runs record about their environment, such as what the sensors cannot
 * see, and about secrets that remain; each one once, however many runs repeat it.
 */
public final class StartNotes implements Consumer<Event> {
  private final Consumer<String> print;
  private final Set<String> printed = new HashSet<>();
  private boolean isStarting;

  public StartNotes(Consumer<String> print) {
    this.print = print;
  }

  @Override
  public synchronized void accept(Event event) {
    if (event instanceof Event.PhaseStarted started) {
      isStarting = started.phase() == Phase.START;
    } else if (event instanceof Event.Note note
        && (isStarting || note.states(NotedFact.SecretUnmasked.class))
        && printed.add(note.words())) {
      print.accept("note: " + note.words());
    }
  }
}
