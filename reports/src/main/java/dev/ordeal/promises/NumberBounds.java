package dev.ordeal.promises;

import dev.ordeal.yaml.Field;
import dev.ordeal.yaml.Form;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.Scalars;
import dev.ordeal.yaml.Shape;
import dev.ordeal.yaml.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The number of events that a promise allows: {@code exactly}, or {@code at-least} and {@code
 * at-most}. For events that are always a fault, the only exact number is 0.
 */
final class NumberBounds {
  private static final int MOST = 1_000_000;
  private static final Field<Integer> EXACTLY =
      Field.optional("exactly", Scalars.count(0, MOST), "The exact number.");
  private static final Field<Integer> AT_LEAST =
      Field.optional("at-least", Scalars.count(0, MOST), "The minimum.");
  private static final Field<Integer> AT_MOST =
      Field.optional("at-most", Scalars.count(0, MOST), "The maximum.");
  private static final Field<Integer> EXACTLY_NONE =
      Field.optional("exactly", Scalars.count(0, 0), "Must be 0; the same as `at-most: 0`.");

  private NumberBounds() {}

  /** Creates the check from the two inclusive bounds and the other keys. */
  interface CheckFactory<T> {
    T create(long atLeast, long atMost, Values values);
  }

  /** For events that may be intended: any numbers. */
  static <T> Shape<T> any(String name, CheckFactory<T> factory) {
    return shape(name, List.of(EXACTLY, AT_LEAST, AT_MOST), factory);
  }

  /** For events that are always a fault: a maximum, or exactly 0. */
  static <T> Shape<T> faults(String name, CheckFactory<T> factory, Field<?>... further) {
    List<Field<?>> fields = new ArrayList<>(List.of(AT_MOST, EXACTLY_NONE));
    fields.addAll(List.of(further));
    return shape(name, fields, factory);
  }

  private static <T> Shape<T> shape(String name, List<Field<?>> fields, CheckFactory<T> factory) {
    var form = new Form("`" + name + "`", fields);
    return Shape.of(
        form::schema,
        (node, problems) ->
            form.read(node, problems).flatMap(values -> bounds(form, factory, values, problems)));
  }

  private static <T> Optional<T> bounds(
      Form form, CheckFactory<T> factory, Values values, Problems problems) {
    boolean exactly = values.has(EXACTLY);
    boolean bounds = values.has(AT_LEAST) || values.has(AT_MOST);
    if (exactly == bounds) {
      return problems.none(
          values.position(),
          form.what() + " needs a bound",
          form.fields().contains(AT_LEAST)
              ? "add `exactly`, or `at-least` and `at-most`"
              : "add `at-most` or `exactly: 0`");
    }
    long least = exactly ? values.need(EXACTLY) : values.get(AT_LEAST, 0);
    long most =
        exactly ? least : values.get(AT_MOST).map(Integer::longValue).orElse(Long.MAX_VALUE);
    if (least > most) {
      return problems.none(
          values.positionOf(AT_LEAST),
          "`at-least` " + least + " is greater than `at-most` " + most,
          "swap or correct the bounds");
    }
    return Optional.of(factory.create(least, most, values));
  }
}
