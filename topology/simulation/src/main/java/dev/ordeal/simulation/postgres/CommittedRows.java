package dev.ordeal.simulation.postgres;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;

/** The data visible to transactions: the result of all applied records in WAL order. */
final class CommittedRows {
  private final Map<String, Rows> rows = new HashMap<>();
  private final Map<String, Long> registers = new HashMap<>();
  private final Set<String> origins = new TreeSet<>();
  private int applied;
  private OptionalInt maxConnections = OptionalInt.empty();

  private static final class Rows {
    long[] numbers = new long[16];
    int size;
    long latest;

    void add(long number) {
      if (size == numbers.length) {
        numbers = Arrays.copyOf(numbers, size * 2);
      }
      numbers[size++] = number;
      latest = Math.max(latest, number);
    }
  }

  /** The number of applied records. */
  int applied() {
    return applied;
  }

  /** Applies all records that end at or before {@code position}. */
  void applyTo(WriteAheadLog wal, long position) {
    applyTo(wal, position, Integer.MAX_VALUE);
  }

  /** The same, but no further than a record that requires more connections than these. */
  void applyTo(WriteAheadLog wal, long position, int connections) {
    while (applied < wal.size()
        && wal.at(applied).end() <= position
        && !requiresMoreThan(connections)) {
      apply(wal.at(applied).change());
      applied++;
    }
  }

  /** The primary's {@code max_connections}; empty if it has never changed. */
  OptionalInt maxConnections() {
    return maxConnections;
  }

  boolean requiresMoreThan(int connections) {
    return maxConnections.orElse(0) > connections;
  }

  void clear() {
    maxConnections = OptionalInt.empty();
    rows.clear();
    registers.clear();
    origins.clear();
    applied = 0;
  }

  private void apply(WalChange change) {
    switch (change) {
      case WalChange.Append(String writer, long number) -> {
        rows.computeIfAbsent(writer, none -> new Rows()).add(number);
      }
      case WalChange.SetRegister(String key, long value) -> registers.put(key, value);
      case WalChange.ParameterChange(int value) -> maxConnections = OptionalInt.of(value);
      case WalChange.Origin(String name, boolean exists) -> {
        if (exists) {
          origins.add(name);
        } else {
          origins.remove(name);
        }
      }
      case WalChange.Probe probe -> {}
      case WalChange.Tables tables -> {}
      case WalChange.EndOfRecovery end -> {}
      case WalChange.Checkpoint checkpoint -> {}
      case WalChange.SegmentSwitch segment -> {}
    }
  }

  /** The largest number of {@code writer}; 0 where there is none. */
  long latest(String writer) {
    Rows own = rows.get(writer);
    return own == null ? 0 : own.latest;
  }

  Set<String> origins() {
    return new TreeSet<>(origins);
  }

  long register(String key) {
    return registers.getOrDefault(key, 0L);
  }

  /** The numbers of {@code writer} in the order in which they were written. */
  List<Long> numbers(String writer) {
    Rows own = rows.get(writer);
    return own == null ? List.of() : Arrays.stream(own.numbers, 0, own.size).boxed().toList();
  }
}
