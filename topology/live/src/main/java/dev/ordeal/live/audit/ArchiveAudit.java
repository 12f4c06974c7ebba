package dev.ordeal.live.audit;

import dev.ordeal.environment.Command;
import dev.ordeal.environment.WalChain;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Reads the archive as the recovery of a backup would.
 *
 * @param shell runs a script on the primary
 */
record ArchiveAudit(StoredData primary, Function<String, Command.Result> shell) {

  private static final int DAMAGED = 3;

  /**
   * Reads each segment together with the one before it, for the record that spans both. They get
   * the names of one timeline, since pg_waldump follows no history.
   */
  private static final String READ_SEGMENTS =
      """
      for folder in /usr/lib/postgresql/*/bin; do PATH=$PATH:$folder; done
      command -v pg_waldump >/dev/null && cd "$(mktemp -d)" || exit 1
      trap 'rm -r "$PWD"' EXIT
      before=
      for name in $segments; do
        file=00000001${name#????????}
        if ! error=$(wal-archive get "$name" "$PWD/$file" 2>&1 &&
            LC_ALL=C pg_waldump --quiet $before "$file" 2>&1); then
          case $error in *'No space left'*) echo "$error"; exit 1;; esac
          echo "$name: $error"
          exit $damaged
        fi
        rm -f $before
        before=$file
      done
      """;

  /** Ends the current segment, and returns the files that lead to it. */
  WalChain switchSegment() throws SQLException {
    primary.position();
    return chainTo(primary.column("SELECT pg_walfile_name(pg_switch_wal() - 1)").getFirst());
  }

  /** The files that lead to the last complete segment. */
  WalChain completeSegments() throws SQLException {
    return chainTo(
        primary
            .column(
                "SELECT pg_walfile_name(pg_current_wal_lsn() - (pg_current_wal_lsn() - '0/0') % (16"
                    + " << 20) - 1)")
            .getFirst());
  }

  private WalChain chainTo(String last) throws SQLException {
    String history = "pg_wal/" + WalChain.historyName(WalChain.timelineOf(last));
    return new WalChain(
        primary
            .column(
                "SELECT encode(coalesce(pg_read_binary_file('"
                    + history
                    + "', 0, 1000000, true), ''), 'escape')")
            .getFirst(),
        last);
  }

  Set<String> archived() throws SQLException {
    return new TreeSet<>(
        primary.column(
            "CREATE TEMPORARY TABLE archived (name text)",
            "COPY archived FROM PROGRAM 'wal-archive list'",
            "TABLE archived"));
  }

  /** The files that the primary is still going to archive. */
  List<String> queued() throws SQLException {
    return primary.column(
        "SELECT left(name, -6) FROM pg_ls_archive_statusdir() WHERE name LIKE '%.ready'");
  }

  /**
   * Why a recovery from the segment {@code first} on cannot follow {@code chain}; empty if it can.
   *
   * @param wasAwaited whether the archiver has had its time; otherwise its backlog is no fault
   */
  Optional<String> fault(WalChain chain, String first, boolean wasAwaited) throws SQLException {
    List<String> queued = queued();
    List<String> missing =
        chain.missingIn(archived()).stream()
            .filter(name ->
                name.endsWith(".history")
                    ? WalChain.timelineOf(name) > WalChain.timelineOf(first)
                    : WalChain.number(name) >= WalChain.number(first))
            .toList();
    if (missing.isEmpty()) {
      return damage(chain, WalChain.number(first));
    }
    return missing.stream()
        .filter(name -> wasAwaited || !queued.contains(name))
        .findFirst()
        .map(name ->
            "The archive lacks the %s %s%s"
                .formatted(
                    name.endsWith(".history") ? "history file" : "segment",
                    name,
                    queued.contains(name) ? ", which the primary fails to archive" : ""));
  }

  /** What is wrong with an archive that has all files of {@code chain}. */
  Optional<String> damage(WalChain chain) throws SQLException {
    return damage(chain, 0);
  }

  private Optional<String> damage(WalChain chain, long firstSegment) throws SQLException {
    Set<String> archived = archived();
    String history = WalChain.historyName(chain.timeline());
    Command.Result copy =
        shell.apply(
            archived.contains(history)
                ? "file=$(mktemp); wal-archive get %s $file; cat $file; rm $file".formatted(history)
                : "true");
    if (copy.status().isEmpty()) {
      throw new SQLException("could not read the archived history file: " + copy.output());
    }
    Optional<String> detour = chain.detour(archived, copy.output());
    if (detour.isPresent()) {
      return detour;
    }
    Command.Result read =
        shell.apply(
            "damaged=%d segments='%s'\n%s"
                .formatted(
                    DAMAGED,
                    chain.segments(archived).stream()
                        .filter(name -> WalChain.number(name) >= firstSegment)
                        .collect(Collectors.joining(" ")),
                    READ_SEGMENTS));
    if (read.status().equals(Optional.of(DAMAGED))) {
      return Optional.of("The archive has the damaged segment " + read.output());
    }
    if (!read.status().equals(Optional.of(0))) {
      throw new SQLException("could not read the archived segments: " + read.output());
    }
    return Optional.empty();
  }
}
