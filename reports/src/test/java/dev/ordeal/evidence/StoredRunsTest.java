package dev.ordeal.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads run folders of earlier versions, in {@code formats}. Never change their files: users have
 * folders in the same formats.
 */
class StoredRunsTest {
  private static final JsonMapper JSON = JsonMapper.builder().build();
  private static final String ADVICE =
      "no run folder in formats shows this: add a line, or another folder, and change none; what"
          + " gets another name is still read by the old one (@JsonAlias)";

  private static Path formats() throws Exception {
    return Path.of(Objects.requireNonNull(StoredRunsTest.class.getResource("/formats")).toURI());
  }

  private static List<Path> samples() throws Exception {
    try (var folders = Files.list(formats())) {
      return folders.filter(folder -> Files.exists(folder.resolve("run.json"))).sorted().toList();
    }
  }

  @Test
  void stored_runs_are_read_and_written_back_unchanged() throws Exception {
    assertThat(samples()).isNotEmpty();
    for (Path sample : samples()) {
      Evidence evidence = new RunFolder(sample).read();
      List<String> lines = Files.readAllLines(sample.resolve("events.jsonl"));
      List<Event> stored = lines.stream().map(EventCodec::event).toList();
      assertThat(stored.stream().map(EventCodec::line)).containsExactlyElementsOf(lines);
      assertThat(evidence.events())
          .containsExactlyElementsOf(
              stored.stream().map(each -> OlderEvents.upgraded(each, evidence.run())).toList());
      assertThat(EventCodec.run(evidence.run()))
          .isEqualTo(Files.readString(sample.resolve("run.json")));
    }
  }

  @Test
  void facts_that_a_run_states_only_in_words_are_read_as_fields() throws Exception {
    Path formats = formats();

    Evidence older = new RunFolder(formats.resolve("run-with-facts-in-words-1")).read();

    assertThat(older.events().stream().map(EventCodec::line))
        .containsExactlyElementsOf(
            Files.readAllLines(formats.resolve("run-with-facts-in-fields-1/events.jsonl")));
  }

  @Test
  void every_kind_of_event_field_and_constant_has_a_sample() throws Exception {
    List<JsonNode> lines = new ArrayList<>();
    List<JsonNode> runs = new ArrayList<>();
    for (Path sample : samples()) {
      Files.readAllLines(sample.resolve("events.jsonl")).stream()
          .map(JSON::readTree)
          .forEach(lines::add);
      runs.add(JSON.readTree(Files.readString(sample.resolve("run.json"))));
    }
    List<String> missing = new ArrayList<>();
    missing(RunDescription.class, "run.json", runs, missing);
    for (Class<?> kind : Event.class.getPermittedSubclasses()) {
      String name = kind.getSimpleName();
      missing(
          kind,
          name,
          lines.stream().filter(line -> line.get("event").asString().equals(name)).toList(),
          missing);
    }
    assertThat(missing).as(ADVICE).isEmpty();
  }

  /** Notes the fields of {@code type}, and the constants in them, that occur in no sample. */
  private static void missing(
      Type type, String place, List<JsonNode> samples, List<String> missing) {
    if (samples.isEmpty()) {
      missing.add(place);
    } else if (type instanceof ParameterizedType generic) {
      // An optional value is the node itself; those of a list or map are its children.
      List<JsonNode> values =
          generic.getRawType() == Optional.class
              ? samples
              : samples.stream().flatMap(JsonNode::valueStream).toList();
      missing(generic.getActualTypeArguments()[0], place, values, missing);
    } else if (type instanceof Class<?> plain && plain.isEnum()) {
      List<String> shown = samples.stream().map(JsonNode::asString).toList();
      for (Object constant : plain.getEnumConstants()) {
        if (!shown.contains(((Enum<?>) constant).name())) {
          missing.add(place + " " + constant);
        }
      }
    } else if (type instanceof Class<?> plain && plain.isInterface() && plain.isSealed()) {
      for (Class<?> kind : plain.getPermittedSubclasses()) {
        String name = kind.getSimpleName();
        missing(
            kind,
            place + " " + name,
            samples.stream().filter(each -> each.get("kind").asString().equals(name)).toList(),
            missing);
      }
    } else if (type instanceof Class<?> plain && plain.isRecord()) {
      for (RecordComponent field : plain.getRecordComponents()) {
        missing(
            field.getGenericType(),
            place + "." + field.getName(),
            samples.stream()
                .filter(sample -> sample.has(field.getName()))
                .map(sample -> sample.get(field.getName()))
                .toList(),
            missing);
      }
    }
  }
}
