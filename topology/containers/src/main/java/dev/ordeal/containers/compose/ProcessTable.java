package dev.ordeal.containers.compose;

import dev.ordeal.live.inspection.CommandLine;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The processes of one namespace, and which of them are the server and the agent. */
record ProcessTable(List<Entry> entries) {
  /** Prints one line for each process: its ID, its parent's, its state, and its arguments. */
  static final String SCRIPT =
      """
      for folder in /proc/[0-9]*; do
        read -r stat 2>/dev/null <"$folder/stat" || continue
        read -r state parent _ <<<"${stat##*) }"
        mapfile -d '' -t arguments 2>/dev/null <"$folder/cmdline" || continue
        printf '%s\\t%s\\t%s' "${folder#/proc/}" "$parent" "$state"
        printf '\\t%s' "${arguments[@]//[$'\\t\\n']/ }"
        echo
      done
      """;

  /**
   * @param state the letter that {@code ps} shows; Z for a process that has ended
   */
  record Entry(String pid, String parent, String state, List<String> arguments) {
    private boolean isServer() {
      return new CommandLine(arguments).isServer();
    }

    private boolean isAgent() {
      return new CommandLine(arguments).isAgent();
    }
  }

  static ProcessTable parse(String output) {
    List<Entry> entries = new ArrayList<>();
    for (String line : output.lines().toList()) {
      List<String> cells = List.of(line.split("\t", -1));
      if (cells.size() > 3 && !cells.get(2).equals("Z")) {
        entries.add(
            new Entry(cells.get(0), cells.get(1), cells.get(2), cells.subList(3, cells.size())));
      }
    }
    return new ProcessTable(List.copyOf(entries));
  }

  Optional<Entry> find(String pid) {
    return entries.stream().filter(entry -> entry.pid().equals(pid)).findFirst();
  }

  /** The postmaster. */
  Optional<Entry> server() {
    return entries.stream()
        .filter(Entry::isServer)
        .filter(entry -> find(entry.parent()).filter(Entry::isServer).isEmpty())
        .findFirst();
  }

  /**
   * The agent. As first process of its container Patroni only waits for a second one of its own,
   * which does the work.
   */
  Optional<Entry> agent() {
    Optional<Entry> first =
        entries.stream()
            .filter(Entry::isAgent)
            .filter(entry -> find(entry.parent()).filter(Entry::isAgent).isEmpty())
            .findFirst();
    return first
        .filter(entry -> entry.pid().equals("1"))
        .flatMap(entry ->
            entries.stream()
                .filter(child -> child.parent().equals(entry.pid()) && child.isAgent())
                .findFirst())
        .or(() -> first);
  }
}
