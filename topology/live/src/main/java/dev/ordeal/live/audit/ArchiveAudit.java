package dev.ordeal.live.audit;

import dev.ordeal.environment.Command;
import dev.ordeal.environment.WalChain;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Reads the archive as the recovery of a backup would.
 *
 * @param shell runs a script on the primary
 */
record ArchiveAudit(StoredData primary, Function<String, Command.Result> shell) {
  private static final String FOLDER = "/var/lib/wal-archive";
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
        if ! error=$(gzip --decompress 2>&1 <"$archive/$name.gz" >"$file" &&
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
    String last = primary.column("SELECT pg_walfile_name(pg_switch_wal() - 1)").getFirst();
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
            "SELECT left(name, -3) FROM pg_ls_dir('"
                + FOLDER
                + "') AS name WHERE name ~ '\\.gz$'"));
  }

  /** The files that the primary is still going to archive. */
  List<String> queued() throws SQLException {
    return primary.column(
        "SELECT left(name, -6) FROM pg_ls_archive_statusdir() WHERE name LIKE '%.ready'");
  }

  /** What is wrong with an archive that has all files of {@code chain}. */
  Optional<String> damage(WalChain chain) throws SQLException {
    Set<String> archived = archived();
    String history = "%s/%s.gz".formatted(FOLDER, WalChain.historyName(chain.timeline()));
    Command.Result copy =
        shell.apply("test ! -e %1$s || gzip --decompress <%1$s".formatted(history));
    if (copy.status().isEmpty()) {
      throw new SQLException("could not read the archived history file: " + copy.output());
    }
    Optional<String> detour = chain.detour(archived, copy.output());
    if (detour.isPresent()) {
      return detour;
    }
    Command.Result read =
        shell.apply(
            "archive=%s damaged=%d segments='%s'\n%s"
                .formatted(
                    FOLDER, DAMAGED, String.join(" ", chain.segments(archived)), READ_SEGMENTS));
    if (read.status().equals(Optional.of(DAMAGED))) {
      return Optional.of("The archive has the damaged segment " + read.output());
    }
    if (!read.status().equals(Optional.of(0))) {
      throw new SQLException("could not read the archived segments: " + read.output());
    }
    return Optional.empty();
  }
}
