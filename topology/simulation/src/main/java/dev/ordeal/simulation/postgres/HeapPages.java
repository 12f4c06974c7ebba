package dev.ordeal.simulation.postgres;

import java.util.HashMap;
import java.util.Map;

/**
 * The heap pages of a simulated server, which decide when an insert needs more disk space. Each
 * writer fills its own page, so that writers fail one after the other on a full disk, not all at
 * once; a new writer starts with a half-full page.
 */
final class HeapPages {
  private static final int ROWS = 100;

  private final Map<String, Page> pages = new HashMap<>();

  private static final class Page {
    int left = ROWS / 2;
  }

  /**
   * Reserves the space of one row.
   *
   * @param canExtend whether the disk has space for another page
   * @return false where there is no space
   */
  boolean takeRow(String writer, boolean canExtend) {
    Page page = pages.computeIfAbsent(writer, _ -> new Page());
    if (page.left == 0) {
      if (!canExtend) {
        return false;
      }
      page.left = ROWS;
    }
    page.left--;
    return true;
  }
}
