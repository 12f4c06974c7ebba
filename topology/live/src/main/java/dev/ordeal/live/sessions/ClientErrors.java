package dev.ordeal.live.sessions;

import dev.ordeal.evidence.ClientOutcome;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.postgresql.util.PSQLWarning;
import org.postgresql.util.ServerErrorMessage;

/**
 * Whether a single-statement transaction that ended in an error surely did not happen, or may have:
 * Jepsen's definite and indefinite errors. An error is indefinite unless its SQLSTATE proves a
 * rollback: after a broken connection (08), a shutdown (57P) or an internal error (58, F0, XX) the
 * commit may have happened.
 */
public final class ClientErrors {
  /** No answer came within the client's limit. */
  public static final String TIMEOUT = "timeout";

  /** The transaction is committed on the primary, but the wait for its standbys was cancelled. */
  public static final String UNREPLICATED = "unreplicated";

  /** Classes of errors after which the server has rolled the transaction back. */
  private static final Set<String> DEFINITE =
      Set.of(
          "0A", "21", "22", "23", "25", "26", "28", "34", "3D", "3F", "40", "42", "44", "53", "54",
          "55");

  private static final String QUERY_CANCELED = "57014";
  private static final String STATEMENT_COMPLETION_UNKNOWN = "40003";

  private ClientErrors() {}

  /** The outcome of a statement that was sent and answered by {@code sqlState}. */
  public static ClientOutcome ofStatement(@Nullable String sqlState) {
    boolean definite =
        sqlState != null
            && !sqlState.equals(STATEMENT_COMPLETION_UNKNOWN)
            && (sqlState.equals(QUERY_CANCELED)
                || DEFINITE.stream().anyMatch(sqlState::startsWith));
    return definite ? ClientOutcome.DEFINITE : ClientOutcome.INDEFINITE;
  }

  /** A connection that was not established has carried no statement. */
  public static ClientOutcome ofOpening() {
    return ClientOutcome.DEFINITE;
  }

  /** The SQLSTATE of {@code error}, or its class name where it has none. */
  public static String name(SQLException error) {
    String state = error.getSQLState();
    return state == null ? error.getClass().getSimpleName() : state;
  }

  /**
   * Whether a warning of a successful statement reports that the wait for synchronous standbys was
   * cancelled: the row is committed, and a failover may lose it. PostgreSQL has no specific
   * SQLSTATE for it (only 01000), and its message may be translated, so the routine that reports it
   * decides too.
   */
  public static boolean isUnreplicated(@Nullable SQLWarning warning) {
    for (SQLWarning each = warning; each != null; each = each.getNextWarning()) {
      String message = each.getMessage();
      ServerErrorMessage fields =
          each instanceof PSQLWarning fromServer ? fromServer.getServerErrorMessage() : null;
      if ((fields != null && "SyncRepWaitForLSN".equals(fields.getRoutine()))
          || (message != null && message.contains("wait for synchronous replication"))) {
        return true;
      }
    }
    return false;
  }
}
