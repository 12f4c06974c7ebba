package dev.ordeal.evidence;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.ordeal.world.TextFiles;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** Reads JSON files that this or another version of Ordeal wrote, and reports damaged ones. */
public final class StoredJson {
  /** The field with the version of a file. */
  public static final String VERSION = "schema";

  /**
   * Writes the fields in the order of the record, without absent ones, on one line, and refuses
   * missing and unknown ones.
   */
  public static final JsonMapper LINES =
      builder()
          .disable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
          .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
          .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
          .changeDefaultPropertyInclusion(
              value -> value.withValueInclusion(JsonInclude.Include.NON_ABSENT))
          .build();

  /** The same for files that users read. */
  public static final JsonMapper INDENTED =
      LINES.rebuild().enable(SerializationFeature.INDENT_OUTPUT).build();

  /** Reads a part of a file: ignores unknown fields, and refuses only missing primitive ones. */
  public static final JsonMapper PARTIAL = builder().build();

  private StoredJson() {}

  /** Starts a mapper that refuses a missing number or boolean. Use it to read any record. */
  public static JsonMapper.Builder builder() {
    return JsonMapper.builder().annotationIntrospector(new RequiredPrimitives());
  }

  /**
   * The content of {@code file}.
   *
   * @param newest the newest version that {@code type} supports; a file without a version has
   *     version 1
   * @throws UnreadableEvidence with the position, when the file is damaged or newer
   */
  public static <T> T read(Path file, JsonMapper mapper, Class<T> type, int newest) {
    String text = TextFiles.read(file);
    if (text.isBlank()) {
      throw unreadable(file, null, "the file is empty; restore it from a copy", null);
    }
    try {
      JsonNode root = mapper.readTree(text);
      if (!root.isObject()) {
        throw unreadable(
            file, null, "the file does not contain a JSON object; restore it from a copy", null);
      }
      int version = root.path(VERSION).asInt(1);
      if (version > newest) {
        throw unreadable(
            file,
            null,
            "the file has format version %d, but this release reads only up to %d; upgrade Ordeal"
                .formatted(version, newest),
            null);
      }
      // Parses the text again, since errors from a tree have no position.
      return mapper.readValue(text, type);
    } catch (JacksonException error) {
      throw unreadable(file, error.getLocation(), "the file is damaged: " + describe(error), error);
    }
  }

  /** The message of {@code error} without the parser's description of the position. */
  static String describe(JacksonException error) {
    String field =
        error.getPath().stream()
            .map(JacksonException.Reference::getPropertyName)
            .filter(Objects::nonNull)
            .collect(Collectors.joining("."));
    return field.isEmpty()
        ? String.valueOf(error.getOriginalMessage())
            .lines()
            .findFirst()
            .orElse("not valid JSON")
            .replaceFirst(" \\(start marker at .*", "")
        : "`" + field + "` is missing, unknown or of the wrong type";
  }

  private static UnreadableEvidence unreadable(
      Path file,
      @Nullable TokenStreamLocation place,
      String message,
      @Nullable JacksonException cause) {
    int line = place == null ? 1 : Math.max(1, place.getLineNr());
    int column = place == null ? 1 : Math.max(1, place.getColumnNr());
    return new UnreadableEvidence("%s:%d:%d: %s".formatted(file, line, column, message), cause);
  }
}
