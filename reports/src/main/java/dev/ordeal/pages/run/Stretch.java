package dev.ordeal.pages.run;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;

/**
 * One bar of the timeline: an interval in which a part of the environment stayed in one state.
 *
 * @param from in seconds since the start of the run, as {@code to}
 * @param kind the state, for its style
 * @param text the state, for readers
 */
@JsonFormat(shape = JsonFormat.Shape.ARRAY)
@JsonPropertyOrder({"from", "to", "kind", "text"})
record Stretch(double from, double to, Kind kind, String text) {
  /** The states, with a style each. */
  enum Kind {
    SUCCEEDED,
    LOST,
    FAILED,
    OUT,
    PHASE,
    FAULT,
    LEADER,
    COMMITS,
    PRIMARY,
    REPLICA,
    ROUTES,
    ANSWERS,
    CLOSED,
    SILENT,
    BROKEN,
    CHANGING,
    PENDING,
    FIRING
  }

  static Stretch of(long fromNs, long toNs, Kind kind, String text) {
    return new Stretch(seconds(fromNs), seconds(toNs), kind, text);
  }

  /** Rounded to a tenth of a millisecond, to save space. */
  static double seconds(long ns) {
    return Math.round(ns / 1e5) / 1e4;
  }
}
