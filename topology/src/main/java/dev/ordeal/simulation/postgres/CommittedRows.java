package dev.ordeal.simulation.postgres;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The data visible to transactions: the result of all applied records in WAL order. */
final class CommittedRows {
  private final Map<String, Rows> rows = new HashMap<>();
  private final Map<String, Long> registers = new HashMap<>();
  private int applied;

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
    while (applied < wal.size() && wal.at(applied).end() <= position) {
      apply(wal.at(applied).change());
      applied++;
    }
  }

  void clear() {
    rows.clear();
    registers.clear();
    applied = 0;
  }

  private void apply(WalChange change) {
    switch (change) {
      case WalChange.Append(String writer, long number) -> {
        rows.computeIfAbsent(writer, none -> new Rows()).add(number);
      }
      case WalChange.SetRegister(String key, long value) -> registers.put(key, value);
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

  long register(String key) {
    return registers.getOrDefault(key, 0L);
  }

  /** The numbers of {@code writer} in the order in which they were written. */
  List<Long> numbers(String writer) {
    Rows own = rows.get(writer);
    return own == null ? List.of() : Arrays.stream(own.numbers, 0, own.size).boxed().toList();
  }
}
