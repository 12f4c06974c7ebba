package dev.ordeal.live.existing;

import java.sql.SQLException;
import java.util.Optional;

/**
 * Finds out why a server refused a login, so that the error message can give the right hint. The
 * driver has one code for a missing password and for no TLS.
 */
final class LoginAdvice {
  private LoginAdvice() {}

  /** Whether a password was missing or wrong. PgBouncer reports that as a protocol violation. */
  static boolean concernsPassword(SQLException error) {
    String state = String.valueOf(error.getSQLState());
    return state.equals("28P01")
        || (state.matches("28...|08004|08P01")
            && OwnTables.reason(error).matches("(?i).*(password|authentication failed).*"));
  }

  /** The hint for a server that does not offer the TLS that the client requires. */
  static Optional<String> onTls(SQLException error) {
    return Optional.of("check `sslmode` in the URL, or PGSSLMODE")
        .filter(
            _ -> "08004".equals(error.getSQLState()) && OwnTables.reason(error).contains("SSL"));
  }

  /** What to check if the URL of the writes refuses a connection. */
  static String of(SQLException error) {
    return concernsPassword(error)
        ? "check the URL, and PGPASSWORD or ~/.pgpass (mode 0600)"
        : onTls(error).orElse("check the URL");
  }
}
