package dev.ordeal.live.sessions;

import dev.ordeal.environment.running.ChangeStream;
import dev.ordeal.names.Lsn;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Collects the committed appends from the messages of {@code pgoutput}, in version 1 of its
 * protocol.
 */
final class PgoutputMessages {
  private static final int WRITER = 1;
  private static final int NUMBER = 2;

  private final Set<Integer> appendTables = new HashSet<>();
  private final List<ChangeStream.Append> open = new ArrayList<>();
  private final List<ChangeStream.Append> committed = new ArrayList<>();
  private boolean isInTransaction;
  private boolean truncates;
  private Optional<Lsn> end = Optional.empty();
  private Optional<Lsn> emptied = Optional.empty();

  void add(ByteBuffer message) {
    switch ((char) message.get()) {
      case 'B' -> isInTransaction = true;
      case 'R' -> {
        int table = message.getInt();
        String _ = name(message);
        if (name(message).equals("append")) {
          appendTables.add(table);
        }
      }
      case 'I' -> {
        if (appendTables.contains(message.getInt())) {
          List<String> row = row(message);
          open.add(new ChangeStream.Append(row.get(WRITER), Long.parseLong(row.get(NUMBER))));
        }
      }
      case 'T' -> {
        int count = message.getInt();
        byte _ = message.get();
        for (int i = 0; i < count; i++) {
          truncates |= appendTables.contains(message.getInt());
        }
      }
      case 'C' -> commit(new Lsn(message.getLong(message.position() + Byte.BYTES + Long.BYTES)));
      default -> {}
    }
  }

  private void commit(Lsn position) {
    end = Optional.of(position);
    if (truncates) {
      committed.clear();
      emptied = end;
    }
    committed.addAll(open);
    open.clear();
    truncates = false;
    isInTransaction = false;
  }

  boolean isInTransaction() {
    return isInTransaction;
  }

  /** What was committed since the last call. */
  ChangeStream.Batch take(boolean complete) {
    var batch = new ChangeStream.Batch(List.copyOf(committed), end, complete, emptied);
    committed.clear();
    end = Optional.empty();
    emptied = Optional.empty();
    return batch;
  }

  private static String name(ByteBuffer message) {
    var bytes = new ByteArrayOutputStream();
    for (byte next = message.get(); next != 0; next = message.get()) {
      bytes.write(next);
    }
    return bytes.toString(StandardCharsets.UTF_8);
  }

  private static List<String> row(ByteBuffer message) {
    byte _ = message.get();
    List<String> columns = new ArrayList<>();
    for (int left = message.getShort(); left > 0; left--) {
      byte[] text = new byte[message.get() == 't' ? message.getInt() : 0];
      message.get(text);
      columns.add(new String(text, StandardCharsets.UTF_8));
    }
    return columns;
  }
}
