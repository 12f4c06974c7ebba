package dev.ordeal.pages;

import static java.util.stream.Collectors.joining;

import dev.ordeal.safety.SafetyFinding;
import java.util.List;

/** Writes elements of a page; all text in them is escaped. */
public final class Html {
  private Html() {}

  /** Escapes {@code text} for an element or a quoted attribute. */
  public static String text(String text) {
    return Markup.readable(text)
        .replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replace("\"", "&quot;");
  }

  /** An element with text and nothing else in it. */
  public static String element(String name, String text) {
    return "<%s>%s</%s>".formatted(name, text(text), name);
  }

  /** The same with a class, for its style. */
  public static String element(String name, String style, String text) {
    return "<%s class=\"%s\">%s</%s>".formatted(name, style, text(text), name);
  }

  public static String heading(String text) {
    return element("h2", text) + "\n";
  }

  public static String paragraph(String text) {
    return element("p", text) + "\n";
  }

  /** A line of a {@code dl}. */
  public static String definition(String name, String text) {
    return element("dt", name) + element("dd", text) + "\n";
  }

  /** The safety facts as a definition list. */
  public static String safety(List<SafetyFinding> findings) {
    return findings.stream()
        .map(each ->
            element("dt", each.name())
                + "<dd>"
                + (each.isWarning()
                    ? element("strong", each.outcome().text(), each.text())
                    : text(each.text()))
                + "</dd>\n")
        .collect(joining("", "<dl class=\"safety\">\n", "</dl>\n"));
  }
}
