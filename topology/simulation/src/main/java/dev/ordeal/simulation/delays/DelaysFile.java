package dev.ordeal.simulation.delays;

import dev.ordeal.world.TextFiles;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import tools.jackson.core.JacksonException;

/**
 * The content of a {@code delays.json}: measured delays with their date and machine.
 *
 * @param measured the date, ISO 8601
 * @param machine the machine of the measurement
 * @param microseconds the delays, each by its quantiles
 */
public record DelaysFile(String measured, String machine, Delays microseconds) {
  private static final DelaysFile SHIPPED = read();

  /** Uses the UTC date of {@code measured}. */
  public DelaysFile(Instant measured, String machine, Delays microseconds) {
    this(measured.toString().substring(0, "2026-01-01".length()), machine, microseconds);
  }

  /** The file shipped with Ordeal. */
  public static DelaysFile shipped() {
    return SHIPPED;
  }

  private static DelaysFile read() {
    return parse(TextFiles.resource(DelaysFile.class, "delays.json"));
  }

  /**
   * Parses the text of a file.
   *
   * @throws IllegalArgumentException where a delay is missing or not a valid distribution
   */
  public static DelaysFile parse(String json) {
    try {
      return Delays.JSON.readValue(json, DelaysFile.class);
    } catch (JacksonException e) {
      throw new IllegalArgumentException("invalid delays file: " + e.getOriginalMessage(), e);
    }
  }

  /**
   * Replaces some of the delays.
   *
   * @param times measured times by the names of their delays, in microseconds
   * @param measured the time of the measurement
   */
  public DelaysFile with(Map<String, List<Long>> times, Instant measured) {
    SequencedMap<String, Delay> all = microseconds.byName();
    times.forEach((name, found) -> all.put(name, Delay.of(found)));
    return new DelaysFile(measured, machine, Delays.of(all));
  }

  /** The text of the file. */
  public String json() {
    return Delays.JSON.writerWithDefaultPrettyPrinter().writeValueAsString(this) + "\n";
  }
}
