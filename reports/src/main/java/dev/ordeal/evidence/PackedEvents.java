package dev.ordeal.evidence;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The events of a run, with the frequent kinds as rows of a {@link LongTable}. */
final class PackedEvents {
  private final Map<Class<?>, Kind<?>> kinds = new HashMap<>();
  private final List<Kind<?>> numbered = new ArrayList<>();

  /** For each event, the number of its kind in the upper half, and its index there in the lower. */
  private final LongTable order = new LongTable(1);

  void add(Event event) {
    Kind<?> kind = kinds.computeIfAbsent(event.getClass(), _ -> newKind(event.getClass()));
    order.add((long) kind.number << Integer.SIZE | kind.size());
    kind.add(event);
  }

  private Kind<?> newKind(Class<? extends Event> type) {
    Kind<?> kind =
        EventPacking.ALL.stream()
            .filter(each -> each.kind() == type)
            .findFirst()
            .<Kind<?>>map(packing -> new Packed<>(numbered.size(), packing))
            .orElseGet(() -> new Plain(numbered.size()));
    numbered.add(kind);
    return kind;
  }

  List<Event> all() {
    return Views.of(
        order.size(),
        i -> {
          long place = order.get(i, 0);
          return numbered.get((int) (place >> Integer.SIZE)).get((int) place);
        });
  }

  Map<Class<?>, List<Event>> byKind() {
    Map<Class<?>, List<Event>> lists = new HashMap<>();
    kinds.forEach((type, kind) -> lists.put(type, Views.of(kind.size(), kind::get)));
    return lists;
  }

  private abstract static class Kind<T extends Event> {
    final int number;

    Kind(int number) {
      this.number = number;
    }

    abstract void add(Event event);

    abstract T get(int index);

    abstract int size();
  }

  private static final class Plain extends Kind<Event> {
    private final List<Event> events = new ArrayList<>();

    Plain(int number) {
      super(number);
    }

    @Override
    void add(Event event) {
      events.add(event);
    }

    @Override
    Event get(int index) {
      return events.get(index);
    }

    @Override
    int size() {
      return events.size();
    }
  }

  /** The last column of a row is the index of its pattern. */
  private static final class Packed<T extends Event> extends Kind<T> {
    private final EventPacking<T> packing;
    private final LongTable rows;
    private final List<T> patterns = new ArrayList<>();
    private final Map<T, Integer> indexes = new HashMap<>();

    Packed(int number, EventPacking<T> packing) {
      super(number);
      this.packing = packing;
      rows = new LongTable(packing.width() + 1);
    }

    @Override
    void add(Event event) {
      T typed = packing.kind().cast(event);
      long[] row = Arrays.copyOf(packing.numbers().apply(typed), packing.width() + 1);
      row[packing.width()] =
          indexes.computeIfAbsent(
              packing.pattern(typed, row),
              pattern -> {
                patterns.add(pattern);
                return patterns.size() - 1;
              });
      rows.add(row);
    }

    @Override
    T get(int index) {
      return packing
          .join()
          .apply(
              patterns.get((int) rows.get(index, packing.width())),
              column -> rows.get(index, column));
    }

    @Override
    int size() {
      return rows.size();
    }
  }
}
