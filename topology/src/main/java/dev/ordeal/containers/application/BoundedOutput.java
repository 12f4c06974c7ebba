package dev.ordeal.containers.application;

import dev.ordeal.environment.Command;

/** Keeps the beginning of an output, however long it becomes. It is thread-safe. */
final class BoundedOutput {
  private final StringBuilder text = new StringBuilder();
  private boolean truncated;

  synchronized void add(String more) {
    int room = Command.MOST_OUTPUT - text.length();
    truncated |= more.length() > room;
    text.append(more, 0, Math.min(more.length(), room));
  }

  synchronized boolean isFull() {
    return truncated;
  }

  synchronized String text() {
    return text + (truncated ? "\n(truncated)" : "");
  }
}
