package dev.ordeal.live.application;

import dev.ordeal.environment.Command;

/** Keeps the beginning of an output, however long it becomes. It is thread-safe. */
public final class BoundedOutput {
  private final StringBuilder text = new StringBuilder();
  private boolean truncated;

  public synchronized void add(String more) {
    int room = Command.MOST_OUTPUT - text.length();
    truncated |= more.length() > room;
    text.append(more, 0, Math.min(more.length(), room));
  }

  synchronized boolean isFull() {
    return truncated;
  }

  public synchronized String text() {
    return text + (truncated ? "\n(truncated)" : "");
  }
}
