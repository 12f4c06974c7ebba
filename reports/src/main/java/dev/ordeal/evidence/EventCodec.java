package dev.ordeal.evidence;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.node.ObjectNode;

/**
 * Converts events to lines of JSON and back. A line has the schema version {@code v}, the kind
 * {@code event}, and then the fields in the order of the record, without absent ones. The same
 * event always gives the same bytes.
 */
public final class EventCodec {
  private static final String VERSION = "v";
  private static final ObjectWriter WRITER = StoredJson.LINES.writerFor(Event.class);

  private static final ObjectReader READER = StoredJson.LINES.readerFor(Event.class);
  private static final String START = "{\"" + VERSION + "\":" + Event.SCHEMA + ",";

  private EventCodec() {}

  /** One line, without the line end. */
  public static String line(Event event) {
    String body = WRITER.writeValueAsString(event);
    return START + body.substring(1);
  }

  /**
   * @throws UnreadableEvidence when the line is not an event of this or an older version
   */
  public static Event event(String line) {
    try {
      // A line as Ordeal writes it needs no tree.
      if (line.startsWith(START)) {
        return READER.readValue("{" + line.substring(START.length()));
      }
      if (!(StoredJson.LINES.readTree(line) instanceof ObjectNode node)) {
        throw new UnreadableEvidence("invalid event, expected a JSON object: " + shortened(line));
      }
      requireKnown(node.remove(VERSION));
      return StoredJson.LINES.treeToValue(node, Event.class);
    } catch (JacksonException error) {
      throw new UnreadableEvidence(
          "invalid event: " + shortened(line) + " (" + StoredJson.describe(error) + ")", error);
    }
  }

  static String run(RunDescription run) {
    return StoredJson.INDENTED.writeValueAsString(run) + "\n";
  }

  /**
   * @throws UnreadableEvidence with the position, when the file does not describe a run
   */
  static RunDescription run(Path file) {
    return StoredJson.read(file, StoredJson.LINES, RunDescription.class, Event.SCHEMA);
  }

  private static void requireKnown(@Nullable JsonNode version) {
    if (version == null || !version.isIntegralNumber()) {
      throw new UnreadableEvidence("invalid event: the format version `v` is missing");
    }
    if (version.asInt() > Event.SCHEMA) {
      throw new UnreadableEvidence(
          "the event has format version %s, but this release reads only up to %d; upgrade Ordeal"
              .formatted(version, Event.SCHEMA));
    }
  }

  private static String shortened(String line) {
    return line.length() <= 80 ? line : line.substring(0, 80) + "…";
  }
}
