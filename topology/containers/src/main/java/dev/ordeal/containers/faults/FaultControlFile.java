package dev.ordeal.containers.faults;

import dev.ordeal.live.machine.ExecAnswer;
import dev.ordeal.live.machine.Machine;
import java.io.IOException;
import java.time.Duration;

/** A one-line file through which a fault controls the processes of a container. */
record FaultControlFile(Machine container, String user, String path) {
  private static final Duration LIMIT = Duration.ofSeconds(20);
  private static final String WRITE = "printf '%s\\n' \"$2\" >\"$1.new\" && mv \"$1.new\" \"$1\"";

  /** A file of a PostgreSQL node. */
  FaultControlFile(Machine node, String path) {
    this(node, "postgres", path);
  }

  /** Writes it atomically, by rename: a process must never read half of it. */
  void write(String content) throws IOException {
    ExecAnswer answer = container.exec(user, LIMIT, "sh", "-c", WRITE, "control", path, content);
    if (!answer.ok()) {
      throw new IOException(answer.describe());
    }
  }

  /** Heals a fault, also in a container that is down, and returns the description of that. */
  String reset(String content, String result) throws IOException {
    if (!container.status().equals("running")) {
      container.write(path, content + "\n");
      return container.name() + " is down; after its next start " + result;
    }
    write(content);
    return result;
  }
}
