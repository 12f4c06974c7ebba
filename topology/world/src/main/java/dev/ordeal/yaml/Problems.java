package dev.ordeal.yaml;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;

/**
 * Collects all problems of a file, so that its author sees them at once, and notes on how it was
 * understood.
 */
public final class Problems {
  private final List<Problem> found = new ArrayList<>();
  private final SequencedSet<String> notes = new LinkedHashSet<>();
  private final Set<String> notesOnCopy = new HashSet<>();

  /**
   * Notes a problem.
   *
   * @param hint what to do about it; may be empty
   */
  public void add(Position position, String message, String hint) {
    found.add(new Problem(position, message, hint));
  }

  /** Notes a problem and returns empty, for readers that return an optional. */
  public <T> Optional<T> none(Position position, String message, String hint) {
    add(position, message, hint);
    return Optional.empty();
  }

  /** Adds those of {@code others}, without its notes. */
  public void addAll(Problems others) {
    found.addAll(others.found);
  }

  /** Notes something that is not an error, but that the file's author should know. */
  public void note(String text) {
    notes.add(text);
  }

  /** A note on how an environment differs from the user's files, which matters only if it runs. */
  public void noteOnCopy(String text) {
    note(text);
    notesOnCopy.add(text);
  }

  /** Those of {@link #notes} that came from {@link #noteOnCopy}. */
  public Set<String> notesOnCopy() {
    return Collections.unmodifiableSet(new LinkedHashSet<>(notesOnCopy));
  }

  /** All distinct notes, in their order. */
  public List<String> notes() {
    return List.copyOf(notes);
  }

  public boolean isEmpty() {
    return found.isEmpty();
  }

  public int size() {
    return found.size();
  }

  /** All distinct problems, by position. */
  public List<Problem> inOrder() {
    return found.stream().sorted(Comparator.comparing(Problem::position)).distinct().toList();
  }
}
