package dev.ordeal.environment.configuration;

import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.Problems;
import java.util.stream.Stream;

/** Recognizes another program's file that was given in place of a scenario or an environment. */
public final class MistakenFile {
  private MistakenFile() {}

  /** Whether {@code root} is one; if so, reports how to use it. */
  public static boolean report(LocatedNode root, Problems problems) {
    if (hasAny(
        root, "scenario", "steps", "promises", "nodes", "agent", "store", "proxy", "compose")) {
      return false;
    }
    if (hasAny(root, "services")) {
      problems.add(
          root.position(),
          "this is a Compose file",
          "use `ordeal adopt` to write an environment for it");
      return true;
    }
    boolean isPatroni =
        hasAny(
            root,
            "scope",
            "restapi",
            "bootstrap",
            "loop_wait",
            "retry_timeout",
            "postgresql.data_dir",
            "postgresql.use_slots",
            "postgresql.use_pg_rewind");
    if (isPatroni) {
      problems.add(
          root.position(),
          "this is a configuration file of Patroni",
          "name it in an environment file, as `agent: { configuration-file: FILE }`");
    }
    return isPatroni;
  }

  private static boolean hasAny(LocatedNode root, String... keys) {
    return Stream.of(keys).anyMatch(key -> root.at(key).isPresent());
  }
}
