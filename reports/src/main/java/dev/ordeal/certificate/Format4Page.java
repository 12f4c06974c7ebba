package dev.ordeal.certificate;

import dev.ordeal.pages.PageFrame;

/**
 * Reproduces the wording of page format 4. No signed hash covers a page that {@code verify --page}
 * wrote in that format for an older certificate, so it can be verified only by generating it again.
 */
final class Format4Page {
  private Format4Page() {}

  /** Each line of {@code format-4.txt} has a current text, a bar, and the text of format 4. */
  static String of(String currentPage) {
    String page = currentPage;
    for (String line : PageFrame.resource(Format4Page.class, "format-4.txt").lines().toList()) {
      int bar = line.indexOf('|');
      page = page.replace(line.substring(0, bar), line.substring(bar + 1));
    }
    return page;
  }
}
