package dev.ordeal.yaml;

import java.util.stream.Collectors;

/** Writes YAML nodes as JSON; keys stay in their order, and numbers as they were written. */
public final class JsonWriter {
  private static final String NUMBER = "-?(0|[1-9][0-9]*)(\\.[0-9]+)?([eE][+-]?[0-9]+)?";

  private JsonWriter() {}

  /** A located node by YAML's core schema: plain scalars may be numbers, booleans or null. */
  public static String of(LocatedNode node) {
    return switch (node) {
      case LocatedNode.Scalar scalar -> scalar(scalar);
      case LocatedNode.Sequence sequence ->
          sequence.items().stream().map(JsonWriter::of).collect(Collectors.joining(", ", "[", "]"));
      case LocatedNode.Mapping mapping ->
          mapping.entries().stream()
              .map(entry -> quoted(entry.key().text()) + ": " + of(entry.value()))
              .collect(Collectors.joining(", ", "{", "}"));
    };
  }

  private static String scalar(LocatedNode.Scalar scalar) {
    String text = scalar.text();
    if (scalar.quoted()) {
      return quoted(text);
    }
    return switch (text) {
      case "true", "True", "TRUE" -> "true";
      case "false", "False", "FALSE" -> "false";
      case "null", "~", "" -> "null";
      default -> text.matches(NUMBER) ? text : quoted(text);
    };
  }

  private static String quoted(String text) {
    var quoted = new StringBuilder("\"");
    for (int i = 0; i < text.length(); i++) {
      char letter = text.charAt(i);
      switch (letter) {
        case '"' -> quoted.append("\\\"");
        case '\\' -> quoted.append("\\\\");
        case '\n' -> quoted.append("\\n");
        case '\t' -> quoted.append("\\t");
        case '\r' -> quoted.append("\\r");
        default -> {
          if (letter < ' ') {
            quoted.append("\\u%04x".formatted((int) letter));
          } else {
            quoted.append(letter);
          }
        }
      }
    }
    return quoted.append('"').toString();
  }
}
