package dev.ordeal.live.machine;

import dev.ordeal.names.NodeName;
import java.time.Duration;

/** The host of a member, wherever it runs. */
public interface Machine {
  NodeName name();

  /** Runs a program, without a shell, and waits at most {@code limit} for its end. */
  ExecAnswer exec(String user, Duration limit, String... command);
}
