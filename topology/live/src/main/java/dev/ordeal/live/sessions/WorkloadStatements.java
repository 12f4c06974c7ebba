package dev.ordeal.live.sessions;

/**
 * The statements of the workload. Each returns the server's address, the start time of its
 * postmaster, its timeline, and a value if the operation has one. They rely on no state of the
 * session, not even {@code search_path}, which a pooler would not keep.
 */
final class WorkloadStatements {
  private static final String WRITER = Sql.SERVER + ", " + Sql.WRITTEN_TIMELINE;

  /** Keeps Pgpool-II from sending a statement that is meant for the primary to a replica. */
  private static final String TO_PRIMARY = "/*NO LOAD BALANCE*/ ";

  final String append;
  final String readLatest;
  final String readRegister;
  final String writeRegister;

  /** A register that was never written holds 0, so there may be no row to update. */
  final String swapFromZero;

  final String swap;

  /** Whether this is a running cluster, in which tables have a prefix. */
  final boolean sharesDatabase;

  /**
   * @param prefix the schema of the tables with a dot, the start of their names in a running
   *     cluster, or nothing
   * @param forPrimary whether reads are meant for the primary too
   */
  WorkloadStatements(String prefix, boolean forPrimary) {
    sharesDatabase = !prefix.isEmpty() && !prefix.endsWith(".");
    String read =
        (forPrimary ? TO_PRIMARY : "")
            + "select server.*, coalesce((%s), 0) from %sserver as server";
    String upsert =
        "insert into %sregister as register (key, value) values (?, ?)".formatted(prefix)
            + " on conflict (key) do update set value = excluded.value";
    String admit = sharesDatabase ? TO_PRIMARY + "select " + prefix + "admit(); " : "";
    String swapped =
        admit
            + TO_PRIMARY
            + "with swapped as (%s returning 1) select %s, (select count(*) from swapped)";
    append =
        admit
            + "insert into %sappend (writer, number) values (?, ?) returning %s"
                .formatted(prefix, WRITER);
    readLatest =
        read.formatted("select max(number) from " + prefix + "append where writer = ?", prefix);
    readRegister = read.formatted("select value from " + prefix + "register where key = ?", prefix);
    writeRegister = admit + upsert + " returning " + WRITER;
    swapFromZero = swapped.formatted(upsert + " where register.value = 0", WRITER);
    swap =
        swapped.formatted(
            "update " + prefix + "register set value = ? where key = ? and value = ?", WRITER);
  }

  /** Whether it begins with a second statement, which has the server admit it. */
  boolean isAdmitted(String statement) {
    return sharesDatabase && !statement.equals(readLatest) && !statement.equals(readRegister);
  }
}
