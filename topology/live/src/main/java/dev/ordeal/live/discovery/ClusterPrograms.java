package dev.ordeal.live.discovery;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Programs that show that a service is about to become a node or a proxy. They only decide what a
 * survey waits for; what a service is follows from what runs in it in the end.
 */
final class ClusterPrograms {
  /** Those that copy a primary; they wait for its next checkpoint. */
  private static final List<String> CLONING = List.of("pg_basebackup", "pg_rewind");

  private static final List<String> OF_AGENT =
      List.of("patroni", "pg_autoctl", "repmgr", "repmgrd", "stolon-keeper");
  private static final List<String> OF_NODE =
      Stream.concat(OF_AGENT.stream(), Stream.of("pg_basebackup", "postgres")).toList();
  private static final List<String> OF_PROXY =
      List.of("haproxy", "pgbouncer", "pgpool", "odyssey", "pgcat", "pgdog", "stolon-proxy");

  /** A program, or a script in its folder, where a shell expects a command. */
  private static final Pattern COMMAND =
      Pattern.compile(
          "(?m)(?:^|[;&|(]|\\b(?:exec|then|do|else|until|while|dumb-init|(?:gosu|su-exec) \\S+)\\s"
              + "|\\s-[-cm]\\s)[\\s'\"]*+(?:[^\\s=#]*/)?("
              + String.join("|", OF_NODE)
              + "|"
              + String.join("|", OF_PROXY)
              + ")(?:\\.py|/run\\.sh)?(?=[\\s'\";]|$)");

  private ClusterPrograms() {}

  /** Those that a command line or a shell script runs. */
  static SortedSet<String> in(String script) {
    return COMMAND
        .matcher(script.replaceAll("(?m)^\\s*#.*", ""))
        .results()
        .map(found -> found.group(1))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  static boolean anyClones(Collection<String> programs) {
    return !Collections.disjoint(programs, CLONING);
  }

  static boolean anyOfAgent(Collection<String> programs) {
    return !Collections.disjoint(programs, OF_AGENT);
  }

  static boolean anyOfNode(Collection<String> programs) {
    return !Collections.disjoint(programs, OF_NODE);
  }

  static boolean anyOfProxy(Collection<String> programs) {
    return !Collections.disjoint(programs, OF_PROXY);
  }
}
