package dev.ordeal.pages.run;

import java.util.List;

/**
 * A part of the environment over time.
 *
 * @param rows states that can be in force at the same time are in separate rows
 */
record Lane(String name, List<List<Stretch>> rows) {
  Lane {
    rows = rows.stream().map(List::copyOf).toList();
  }
}
