package dev.ordeal.certificate;

import dev.ordeal.pages.PageFrame;

/**
 * Reproduces the wording of page format 4. No signed hash covers a page that {@code verify --page}
 * wrote in that format for an older certificate, so it can be verified only by generating it again.
 */
final class Format4Page {
  private Format4Page() {}

  /** Each paragraph of {@code format-4.txt} has a current text, and below it that of format 4. */
  static String of(String currentPage) {
    String page = currentPage;
    var lines = PageFrame.resource(Format4Page.class, "format-4.txt").lines().toList();
    for (int i = 0; i < lines.size(); i += 3) {
      page = page.replace(lines.get(i), lines.get(i + 1));
    }
    return page;
  }
}
