package dev.ordeal.pages.run;

import java.awt.Color;

/**
 * The colours and the legend of one state in the timeline picture; colour-blind readers can tell
 * the colours apart.
 *
 * @param legend its meaning; blank for states whose bars have their own label
 */
record BarStyle(String legend, Color colour, Color textColour) {
  static BarStyle of(Stretch.Kind kind) {
    return switch (kind) {
      case SUCCEEDED -> onDark("writes acknowledged", 0x2F6DB5);
      case LOST -> onDark("writes acknowledged, then lost", 0xC2188F);
      case FAILED -> onLight("writes failed", 0xF0A830);
      case OUT -> onDark("longest write outage", 0xD9534F);
      case PHASE -> onLight("outage phases", 0xF3D1CF);
      case FAULT, BROKEN -> onDark("fault, from request to healing", 0xB3261E);
      case LEADER -> onDark("holds the leader key", 0x8E6BBF);
      case COMMITS -> onDark("accepts writes", 0x1B6E3C);
      case PRIMARY -> onLight("primary, no write observed", 0x8CCB9B);
      case REPLICA -> onLight("replica", 0xB8CFE5);
      case ROUTES, ANSWERS -> onLight("", 0xE4EBF2);
      case CLOSED -> onLight("refuses connections", 0xF3C6B8);
      case CHANGING -> onLight("changes too often to draw", 0xA9A9A9);
      case PENDING -> onLight("alert pending", 0xF7E3A1);
      case FIRING -> onDark("alert firing", 0xA85400);
      case SILENT -> onLight("no answer", 0xC9C9C9);
    };
  }

  private static BarStyle onDark(String legend, int colour) {
    return new BarStyle(legend, new Color(colour), Color.WHITE);
  }

  private static BarStyle onLight(String legend, int colour) {
    return new BarStyle(legend, new Color(colour), Color.BLACK);
  }
}
