package dev.ordeal.pages;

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
}
