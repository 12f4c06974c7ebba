package dev.ordeal.simulation.mistakes;

import java.lang.reflect.RecordComponent;
import java.util.stream.Stream;

/** Copies of records. */
final class Records {
  private Records() {}

  /** {@code original} with another value of the component {@code name}. */
  @SuppressWarnings("unchecked") // The constructor is that of the original's class.
  static <T extends Record> T with(T original, String name, Object value) {
    RecordComponent[] components = original.getClass().getRecordComponents();
    Object[] values = new Object[components.length];
    try {
      for (int i = 0; i < values.length; i++) {
        values[i] = components[i].getAccessor().invoke(original);
      }
      values[Stream.of(components).map(RecordComponent::getName).toList().indexOf(name)] = value;
      Class<?>[] types = Stream.of(components).map(RecordComponent::getType).toArray(Class[]::new);
      return (T) original.getClass().getConstructor(types).newInstance(values);
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException("cannot copy " + original, e);
    }
  }
}
