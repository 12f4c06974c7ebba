package dev.ordeal.simulation.postgres;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/** The WAL records of one data directory. Those of removed segments stay in memory. */
final class WriteAheadLog {
  /** Approximately the end of a new cluster's WAL, within its first segment. */
  static final long FIRST_BYTE = 0x1B9_0000;

  static final long SEGMENT_BYTES = 16L << 20;

  private final List<WalRecord> records = new ArrayList<>();
  private long end = FIRST_BYTE;

  long end() {
    return end;
  }

  int size() {
    return records.size();
  }

  WalRecord at(int index) {
    return records.get(index);
  }

  /** Appends a record for a change. */
  WalRecord write(int timeline, WalChange change) {
    return write(timeline, change, OptionalLong.empty());
  }

  WalRecord write(int timeline, WalChange change, OptionalLong committedAt) {
    long start = end();
    var record = new WalRecord(timeline, start, start + change.bytes(), change, committedAt);
    add(record);
    return record;
  }

  private void add(WalRecord record) {
    records.add(record);
    end = record.end();
  }

  /** Appends a received record; false if it does not start at the end of this WAL. */
  boolean take(WalRecord record) {
    if (record.start() != end()) {
      return false;
    }
    add(record);
    return true;
  }

  /** The index of the first record that begins at {@code position} or later. */
  int indexOf(long position) {
    int low = 0;
    int high = records.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (records.get(middle).start() < position) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  /** The records from index {@code from} (inclusive) to {@code to} (exclusive). */
  List<WalRecord> part(int from, int to) {
    return to - from == 1 ? List.of(records.get(from)) : List.copyOf(records.subList(from, to));
  }

  /** Removes all records that end after {@code position}. */
  void truncateTo(long position) {
    int keep = records.size();
    while (keep > 0 && records.get(keep - 1).end() > position) {
      keep--;
    }
    records.subList(keep, records.size()).clear();
    end = keep == 0 ? FIRST_BYTE : records.getLast().end();
  }

  /** Replaces all records by those of {@code other} up to {@code position}. */
  void copy(WriteAheadLog other, long position) {
    records.clear();
    records.addAll(other.records);
    truncateTo(position);
  }
}
