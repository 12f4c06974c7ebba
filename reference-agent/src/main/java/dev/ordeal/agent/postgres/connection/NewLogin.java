package dev.ordeal.agent.postgres.connection;

import dev.ordeal.agent.postgres.process.ServerSettings;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Properties;

/** A session that ends right after its login. */
public record NewLogin(ServerSettings settings, LocalAddress address) {
  /**
   * Long, because a login that is abandoned while it waits for a lock keeps its connection slot.
   */
  private static final String TIMEOUT_SECONDS = "300";

  public void attempt() throws SQLException {
    Properties properties = address.properties(settings.logins().superuser());
    properties.setProperty("ApplicationName", "Patroni login check");
    properties.setProperty("assumeMinServerVersion", "12");
    properties.setProperty("socketTimeout", TIMEOUT_SECONDS);
    DriverManager.getConnection(address.url(settings.logins().database()), properties).close();
  }
}
