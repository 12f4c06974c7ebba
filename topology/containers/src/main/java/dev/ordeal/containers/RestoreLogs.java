package dev.ordeal.containers;

import dev.ordeal.world.TextFiles;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** The logs of restored servers, whose containers are removed before the logs are collected. */
final class RestoreLogs {
  private record Log(Instant at, String text) {}

  private final List<Log> logs = new CopyOnWriteArrayList<>();

  void add(String text) {
    logs.add(new Log(Instant.now(), text));
  }

  /** Earlier logs belong to earlier runs on this cluster. */
  void write(Path folder, Instant since) {
    logs.removeIf(log -> log.at().isBefore(since));
    for (int i = 0; i < logs.size(); i++) {
      TextFiles.save(folder.resolve("restore-" + (i + 1) + ".txt"), logs.get(i).text());
    }
  }
}
