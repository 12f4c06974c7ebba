package dev.ordeal.agent.configuration;

import dev.ordeal.agent.configuration.values.LenientValues;
import dev.ordeal.agent.policy.model.Tags;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Determines which tags are published, and which contradict each other. */
public final class TagRules {
  private static final List<String> SHOWN_ONLY_WHEN_TRUE =
      List.of("nofailover", "noloadbalance", "clonefrom", "nosync", "nostream");

  private static final List<String> PRIORITIES = List.of("failover_priority", "sync_priority");

  private TagRules() {}

  /**
   * The tags in the member key and the REST API: booleans only if true, except that {@code
   * nofailover} and {@code nosync} are always published beside a priority.
   */
  public static Map<String, Object> published(Tags tags) {
    Map<String, Object> shown = new LinkedHashMap<>();
    tags.written()
        .forEach((name, value) -> {
          boolean hasPriority =
              (name.equals("nofailover") && tags.written().containsKey("failover_priority"))
                  || (name.equals("nosync") && tags.written().containsKey("sync_priority"));
          if (!SHOWN_ONLY_WHEN_TRUE.contains(name)
              || hasPriority
              || LenientValues.truth(value).orElse(!LenientValues.text(value).isBlank())) {
            shown.put(name, value);
          }
        });
    return shown;
  }

  /** One line for each invalid value, and for each that contradicts its priority. */
  public static List<String> warnings(Tags tags) {
    List<String> warnings = new ArrayList<>();
    for (String name : SHOWN_ONLY_WHEN_TRUE) {
      invalid(tags, name, LenientValues::truth)
          .ifPresent(value ->
              warnings.add(
                  "`tags.%s` is `%s`; expected `on` or `off`; using `on`".formatted(name, value)));
    }
    for (String name : PRIORITIES) {
      invalid(tags, name, value -> LenientValues.whole(value, ""))
          .ifPresent(value ->
              warnings.add(
                  "`tags.%s` is `%s`; expected an integer; using 1".formatted(name, value)));
    }
    conflict(tags, "nofailover", "failover_priority").ifPresent(warnings::add);
    conflict(tags, "nosync", "sync_priority").ifPresent(warnings::add);
    return warnings;
  }

  private static <T> Optional<String> invalid(
      Tags tags, String name, Function<Object, Optional<T>> reader) {
    return Optional.ofNullable(tags.written().get(name))
        .filter(value -> reader.apply(value).isEmpty())
        .map(LenientValues::text);
  }

  private static Optional<String> conflict(Tags tags, String flag, String priority) {
    Optional<Boolean> truth =
        Optional.ofNullable(tags.written().get(flag)).flatMap(LenientValues::truth);
    Optional<Long> number =
        Optional.ofNullable(tags.written().get(priority))
            .flatMap(value -> LenientValues.whole(value, ""));
    if (truth.isEmpty() || number.isEmpty() || truth.get() == (number.get() <= 0)) {
      return Optional.empty();
    }
    String flagShown = truth.get() ? "True" : "False";
    return Optional.of(
        "Conflicting configuration between %s: %s and %s: %d. Defaulting to %s: %s"
            .formatted(flag, flagShown, priority, number.get(), flag, flagShown));
  }
}
