package dev.ordeal.agent.postgres.slots;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** A leader's data directory in memory. */
public record LeaderFiles(SortedMap<String, byte[]> files) implements SlotCopies.Source {
  public static LeaderFiles withSlot(String name, long restart) {
    byte[] state =
        ByteBuffer.allocate(200).order(ByteOrder.nativeOrder()).putLong(96, restart).array();
    return new LeaderFiles(new TreeMap<>(Map.of("pg_replslot/" + name + "/state", state)));
  }

  @Override
  public List<String> list(String folder) {
    return files.keySet().stream()
        .filter(file -> file.startsWith(folder + "/"))
        .map(file -> file.substring(folder.length() + 1))
        .toList();
  }

  @Override
  public boolean copy(String file, Path target) throws IOException {
    byte[] content = files.get(file);
    if (content != null) {
      Files.write(target, content);
    }
    return content != null;
  }
}
