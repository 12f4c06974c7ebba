package dev.ordeal.simulation.ports;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/** Wraps or replaces the parts of a simulated environment as they are built; only tests do. */
public interface Decorator {
  Decorator NONE = all(List.of());

  /** What to use instead of {@code part}. */
  <T> T decorate(Class<T> type, T part);

  /** Applies them in the order of their names, since that of a set may differ between processes. */
  static Decorator all(Collection<? extends Decorator> decorators) {
    var ordered = decorators.stream().sorted(Comparator.comparing(Object::toString)).toList();
    return new Decorator() {
      @Override
      public <T> T decorate(Class<T> type, T part) {
        T decorated = part;
        for (Decorator each : ordered) {
          decorated = each.decorate(type, decorated);
        }
        return decorated;
      }
    };
  }
}
