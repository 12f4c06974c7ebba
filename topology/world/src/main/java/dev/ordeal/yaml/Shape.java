package dev.ordeal.yaml;

import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The permitted form of a value in a file; both the reader and the JSON Schema derive from it.
 *
 * @param <T> the type of the value read
 */
public interface Shape<T> {
  /** The value; empty, with every problem noted, if it does not have this shape. */
  Optional<T> read(LocatedNode node, Problems problems);

  /** The JSON Schema of this shape, as maps, lists, strings, numbers and booleans. */
  SequencedMap<String, Object> schema();

  /** A shape of a reader and its schema; {@code schema} must return a new map for each call. */
  static <T> Shape<T> of(
      Supplier<SequencedMap<String, Object>> schema,
      BiFunction<LocatedNode, Problems, Optional<T>> reader) {
    return new Shape<>() {
      @Override
      public Optional<T> read(LocatedNode node, Problems problems) {
        return reader.apply(node, problems);
      }

      @Override
      public SequencedMap<String, Object> schema() {
        return schema.get();
      }
    };
  }

  /** The same shape with its value converted; {@code change} must not fail. */
  default <U> Shape<U> map(Function<? super T, ? extends U> change) {
    return of(this::schema, (node, problems) -> read(node, problems).map(change));
  }

  /** The same shape, restricted to the values that {@code holds} accepts. */
  default Shape<T> that(Predicate<? super T> holds, String message, String hint) {
    return of(
        this::schema,
        (node, problems) -> {
          Optional<T> value = read(node, problems);
          return value.isPresent() && !holds.test(value.get())
              ? problems.none(node.position(), message, hint)
              : value;
        });
  }

  /** The same shape with the position of its value. */
  default Shape<Located<T>> located() {
    return of(
        this::schema,
        (node, problems) ->
            read(node, problems).map(value -> new Located<>(node.position(), value)));
  }

  /** A schema with one key, to which others can be added. */
  static SequencedMap<String, Object> schema(String key, Object value) {
    SequencedMap<String, Object> schema = new LinkedHashMap<>();
    schema.put(key, value);
    return schema;
  }
}
