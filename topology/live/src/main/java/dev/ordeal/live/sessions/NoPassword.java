package dev.ordeal.live.sessions;

import org.postgresql.plugin.AuthenticationPlugin;
import org.postgresql.plugin.AuthenticationRequestType;
import org.postgresql.util.PSQLException;
import org.postgresql.util.PSQLState;

/**
 * A plugin of the JDBC driver that fails a login for which no password is known, as libpq does. The
 * driver loads it by its name.
 */
public final class NoPassword implements AuthenticationPlugin {
  @Override
  public char[] getPassword(AuthenticationRequestType type) throws PSQLException {
    throw new PSQLException("no password is known for this host", PSQLState.CONNECTION_REJECTED);
  }
}
