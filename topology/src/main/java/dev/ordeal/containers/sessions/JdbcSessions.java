package dev.ordeal.containers.sessions;

import dev.ordeal.containers.addresses.Addresses;
import dev.ordeal.containers.addresses.Endpoint;
import dev.ordeal.containers.sessions.JdbcConnector.Login;
import dev.ordeal.environment.Session;
import dev.ordeal.environment.SessionFailure;
import dev.ordeal.environment.Sessions;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.evidence.ClientOutcome;
import dev.ordeal.world.DurationText;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.Properties;
import java.util.function.Function;

/** Opens sessions of clients, normally through the clients' links. */
public final class JdbcSessions implements Sessions {
  private final Addresses addresses;
  private final Function<Entry, Endpoint> endpoints;
  private final Login login;

  /**
   * @param endpoints the endpoint of each entry; may throw an IllegalArgumentException for an entry
   */
  public JdbcSessions(Addresses addresses, Function<Entry, Endpoint> endpoints, Login login) {
    this.addresses = addresses;
    this.endpoints = endpoints;
    this.login = login;
  }

  /** Sessions through the clients' links. Those for a port that the route lacks are refused. */
  public static Sessions throughLinks(EnvironmentPlan plan, Addresses addresses, Login login) {
    Sessions sessions =
        new JdbcSessions(addresses, entry -> addresses.listen(entry.link(plan)), login);
    boolean takesReads = plan.takesReads();
    return (entry, limit) -> {
      if (entry instanceof Entry.Replicas && !takesReads) {
        throw new SessionFailure(
            ClientOutcome.DEFINITE, "no-port", "the proxy has no port for reads", null);
      }
      return sessions.open(entry, limit);
    };
  }

  @Override
  public Session open(Entry entry, Duration limit) throws SessionFailure {
    Endpoint endpoint = endpoints.apply(entry);
    try {
      return new JdbcSession(
          JdbcConnector.open(endpoint, login, new Properties(), limit),
          address -> addresses.memberAt(address).orElse(address));
    } catch (SQLTimeoutException e) {
      throw new SessionFailure(
          ClientErrors.ofOpening(),
          ClientErrors.TIMEOUT,
          "no session within " + DurationText.of(limit),
          e);
    } catch (SQLException e) {
      throw new SessionFailure(
          ClientErrors.ofOpening(), ClientErrors.name(e), String.valueOf(e.getMessage()), e);
    }
  }
}
