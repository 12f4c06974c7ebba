package dev.ordeal.pages.run;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;

/**
 * An event or a log line in the list below a run's timeline.
 *
 * @param at in seconds since the start of the run
 * @param source the part of the environment that it is about, or whose log it is
 * @param logged whether it is a line of a log
 */
@JsonFormat(shape = JsonFormat.Shape.ARRAY)
@JsonPropertyOrder({"at", "source", "logged", "text"})
record TimelineEntry(double at, String source, boolean logged, String text) {}
