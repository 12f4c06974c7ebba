package dev.ordeal.evidence;

import java.util.AbstractList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/**
 * Lists that select, order or convert the elements of another without holding them. A long run has
 * millions of events, which exist as objects only while they are read; so use these instead of
 * collecting operations or samples.
 */
public final class Views {
  private Views() {}

  /** The list whose elements {@code element} computes. */
  public static <T> List<T> of(int size, IntFunction<T> element) {
    return new Computed<>(size, element);
  }

  public static <T, R> List<R> map(List<T> all, Function<? super T, R> conversion) {
    return of(all.size(), i -> conversion.apply(all.get(i)));
  }

  public static <T> List<T> concat(List<? extends T> first, List<? extends T> second) {
    return of(
        first.size() + second.size(),
        i -> i < first.size() ? first.get(i) : second.get(i - first.size()));
  }

  public static <T> List<T> filter(List<T> all, Predicate<? super T> wanted) {
    var indexes = new LongTable(1);
    for (int i = 0; i < all.size(); i++) {
      if (wanted.test(all.get(i))) {
        indexes.add(i);
      }
    }
    return indexes.size() == all.size() ? all : select(all, indexes);
  }

  /** The elements by their keys, each group in the order of {@code all}. */
  public static <T, K extends Comparable<K>> SortedMap<K, List<T>> group(
      List<T> all, Function<? super T, K> key) {
    Map<K, LongTable> indexes = new HashMap<>();
    for (int i = 0; i < all.size(); i++) {
      indexes.computeIfAbsent(key.apply(all.get(i)), _ -> new LongTable(1)).add(i);
    }
    SortedMap<K, List<T>> groups = new TreeMap<>();
    indexes.forEach((name, group) -> groups.put(name, select(all, group)));
    return groups;
  }

  /** Elements with equal keys keep their order. */
  public static <T> List<T> sort(List<T> all, ToLongFunction<? super T> key) {
    var keys = new LongTable(1);
    all.forEach(each -> keys.add(key.applyAsLong(each)));
    int[] order = IntStream.range(0, all.size()).toArray();
    mergeSort(order, new int[order.length / 2], 0, order.length, keys);
    var indexes = new LongTable(1);
    for (int index : order) {
      indexes.add(index);
    }
    return select(all, indexes);
  }

  /** The JDK sorts by a key only with an object for each element. */
  private static void mergeSort(int[] order, int[] left, int from, int to, LongTable keys) {
    if (to - from < 2) {
      return;
    }
    int middle = from + (to - from) / 2;
    mergeSort(order, left, from, middle, keys);
    mergeSort(order, left, middle, to, keys);
    // Events are nearly in order, so most of the left half is in its place.
    int next = middle;
    while (next > from && keys.get(order[next - 1], 0) > keys.get(order[middle], 0)) {
      next--;
    }
    int length = middle - next;
    System.arraycopy(order, next, left, 0, length);
    int right = middle;
    for (int i = 0; i < length; next++) {
      order[next] =
          right < to && keys.get(order[right], 0) < keys.get(left[i], 0)
              ? order[right++]
              : left[i++];
    }
  }

  /** The number of elements whose key is at most {@code limit}, in a list that is sorted by it. */
  public static <T> int countUpTo(List<T> sorted, ToLongFunction<? super T> key, long limit) {
    int low = 0;
    int high = sorted.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (key.applyAsLong(sorted.get(middle)) <= limit) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  /** The part of such a list with keys from {@code from} to {@code to}, both included. */
  public static <T> List<T> between(
      List<T> sorted, ToLongFunction<? super T> key, long from, long to) {
    int first = countUpTo(sorted, key, from - 1);
    return sorted.subList(first, Math.max(first, countUpTo(sorted, key, to)));
  }

  private static <T> List<T> select(List<T> all, LongTable indexes) {
    return of(indexes.size(), i -> all.get((int) indexes.get(i, 0)));
  }

  private static final class Computed<T> extends AbstractList<T> implements RandomAccess {
    private final int size;
    private final IntFunction<T> element;

    Computed(int size, IntFunction<T> element) {
      this.size = size;
      this.element = element;
    }

    @Override
    public T get(int index) {
      return element.apply(Objects.checkIndex(index, size));
    }

    @Override
    public int size() {
      return size;
    }
  }
}
