package dev.ordeal.yaml;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Shapes that combine other shapes. */
public final class Shapes {
  /** Any value, as JSON text, to be passed on unchanged. */
  public static final Shape<String> ANYTHING =
      Shape.of(LinkedHashMap::new, (node, _) -> Optional.of(JsonWriter.of(node)));

  private Shapes() {}

  /** A list of at least one item; empty if an item is wrong. */
  public static <T> Shape<List<T>> listOf(String what, Shape<T> item) {
    return whole(partlyListOf(what, item));
  }

  /**
   * The valid items of a list, so that they can be checked further although others are wrong; empty
   * if the node is not a list or has no valid item.
   */
  public static <T> Shape<List<T>> partlyListOf(String what, Shape<T> item) {
    return Shape.of(
        () -> {
          SequencedMap<String, Object> schema = Shape.schema("type", "array");
          schema.put("minItems", 1);
          schema.put("items", item.schema());
          return schema;
        },
        (node, problems) -> {
          if (!(node instanceof LocatedNode.Sequence sequence)) {
            return Scalars.unexpected(node, what, "write a list, such as [a, b]", problems);
          }
          if (sequence.items().isEmpty()) {
            return problems.none(node.position(), what + " must not be empty", "add a value");
          }
          List<T> read = new ArrayList<>();
          sequence.items().forEach(each -> item.read(each, problems).ifPresent(read::add));
          return read.isEmpty() ? Optional.empty() : Optional.of(read);
        });
  }

  /** One item or a list of them. */
  public static <T> Shape<List<T>> oneOrMore(String what, Shape<T> item) {
    return either(
        node -> node instanceof LocatedNode.Sequence, listOf(what, item), item.map(List::of));
  }

  /** Shape {@code one} if {@code first} accepts the node, otherwise {@code other}. */
  public static <T> Shape<T> either(
      Predicate<LocatedNode> first, Shape<? extends T> one, Shape<? extends T> other) {
    return Shape.of(
        () -> Shape.schema("anyOf", List.of(one.schema(), other.schema())),
        (node, problems) ->
            (first.test(node) ? one : other).read(node, problems).map(value -> value));
  }

  /** Arbitrary keys with values of one shape, sorted by key; empty if a value is wrong. */
  public static <T> Shape<SortedMap<String, T>> mapOf(String what, Shape<T> value) {
    return whole(partlyMapOf(what, value));
  }

  /** Arbitrary keys, without those whose values are wrong; empty if the node is not a mapping. */
  public static <T> Shape<SortedMap<String, T>> partlyMapOf(String what, Shape<T> value) {
    return Shape.of(
        () -> {
          SequencedMap<String, Object> schema = Shape.schema("type", "object");
          schema.put("additionalProperties", value.schema());
          return schema;
        },
        (node, problems) -> {
          if (!(node instanceof LocatedNode.Mapping mapping)) {
            return Scalars.unexpected(
                node, what, "write a mapping, such as { key: value }", problems);
          }
          SortedMap<String, T> read = new TreeMap<>();
          for (LocatedNode.Entry entry : mapping.entries()) {
            value
                .read(entry.value(), problems)
                .ifPresent(each -> read.put(entry.key().text(), each));
          }
          return Optional.of(read);
        });
  }

  /** The same shape, but empty if the node has any problem. */
  private static <T> Shape<T> whole(Shape<T> partly) {
    return Shape.of(
        partly::schema,
        (node, problems) -> {
          int before = problems.size();
          Optional<T> value = partly.read(node, problems);
          return problems.size() == before ? value : Optional.empty();
        });
  }
}
