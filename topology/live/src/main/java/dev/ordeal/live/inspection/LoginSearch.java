package dev.ordeal.live.inspection;

import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.live.network.Credentials;
import dev.ordeal.live.network.Endpoint;
import dev.ordeal.live.sessions.JdbcConnector;
import dev.ordeal.live.sessions.JdbcConnector.Login;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Pattern;

/** Tries logins at a port of a Compose copy, the best first, with and without TLS. */
public final class LoginSearch {
  private static final Duration LIMIT = Duration.ofSeconds(3);

  /** Poolers give most of their errors the same SQLSTATE, so the text decides. */
  private static final Pattern DATABASE =
      Pattern.compile("(?i)no such database|database \".*\" does not exist");

  private static final Pattern RULES =
      Pattern.compile("(?i)_hba\\.conf|login rejected|no authentication method is found");
  private static final Pattern TLS = Pattern.compile("(?i)(SSL|TLS)( connection is)? required");
  private static final Pattern CERTIFICATE = Pattern.compile("(?i)certificate");
  private static final Pattern PASSWORD =
      Pattern.compile("(?i)authenticat|password|no such user|pool_passwd|role \".*\" does not");

  /** Why a server refuses a login; the later, the further the login got. */
  public enum Cause {
    /** {@code pg_hba.conf} admits no such connection, with or without TLS. */
    RULES,
    /** The user does not exist, or the password is wrong. */
    PASSWORD,
    /** The server requires a client certificate. */
    CERTIFICATE,
    /** The database does not exist, or the user may not connect to it. */
    DATABASE
  }

  /** What a search found out. */
  public sealed interface Outcome {}

  /**
   * @param login with the TLS mode that works
   * @param database the name on the server, which a pooler may have changed
   */
  public record Accepted(Login login, String database, boolean superuser) implements Outcome {}

  /**
   * @param message the server's, in one line
   */
  public record Refused(String user, Cause cause, String message) implements Outcome {}

  /**
   * No answer about the login: the server is down or starting, or a proxy has no server.
   *
   * @param forAll false for an unknown error, which another login may not get
   */
  public record Unavailable(String message, boolean forAll) implements Outcome {}

  /** Makes one attempt. */
  @FunctionalInterface
  interface Server {
    Accepted login(Login login) throws SQLException;
  }

  private final Server server;

  LoginSearch(Server server) {
    this.server = server;
  }

  /** A search at {@code endpoint}, which must belong to the copy. */
  public static LoginSearch at(Endpoint endpoint) {
    return new LoginSearch(login -> connect(endpoint, login));
  }

  private static Accepted connect(Endpoint endpoint, Login login) throws SQLException {
    try (Connection connection = JdbcConnector.open(endpoint, login, new Properties(), LIMIT);
        Statement statement = connection.createStatement()) {
      connection.setNetworkTimeout(Runnable::run, (int) LIMIT.toMillis());
      try (ResultSet row =
          statement.executeQuery(
              "select current_database(), current_setting('is_superuser')::bool")) {
        row.next();
        return new Accepted(login, row.getString(1), row.getBoolean(2));
      }
    }
  }

  /**
   * The first accepted superuser, or else the first accepted login, or else the refusal of the best
   * candidate that got furthest.
   *
   * @param databases not empty
   * @throws UnsupportedProject if no login can succeed
   */
  public Outcome find(List<Credentials> candidates, List<String> databases) {
    List<Outcome> outcomes = new ArrayList<>();
    for (Credentials candidate : candidates) {
      Outcome outcome = inAnyDatabase(candidate, databases);
      outcomes.add(outcome);
      if ((outcome instanceof Accepted accepted && accepted.superuser())
          || (outcome instanceof Unavailable unavailable && unavailable.forAll())) {
        break;
      }
    }
    return best(outcomes);
  }

  /** The first of those that rank highest. */
  private static Outcome best(List<Outcome> outcomes) {
    return outcomes.stream()
        .max(Comparator.comparingInt(LoginSearch::rank))
        .orElse(new Unavailable("found no login yet", true));
  }

  private static int rank(Outcome outcome) {
    int unavailable = Cause.values().length;
    return switch (outcome) {
      case Refused refused -> refused.cause().ordinal();
      case Unavailable _ -> unavailable;
      case Accepted accepted -> unavailable + (accepted.superuser() ? 2 : 1);
    };
  }

  /** A wrong password is wrong in the other databases too, unless their rules differ. */
  private Outcome inAnyDatabase(Credentials candidate, List<String> databases) {
    List<Outcome> refusals = new ArrayList<>();
    for (String database : databases) {
      Outcome outcome = withAnyEncryption(candidate, database);
      if (!(outcome instanceof Refused refused)) {
        return outcome;
      }
      if (refused.cause() == Cause.PASSWORD && !candidate.password().isEmpty()) {
        return refused;
      }
      refusals.add(refused);
    }
    return best(refusals);
  }

  /**
   * The modes that are kept fall back to the other one, since the nodes and a pooler in front of
   * them may differ.
   */
  private Outcome withAnyEncryption(Credentials candidate, String database) {
    Outcome plain = attempt(candidate, database, "disable", "allow");
    if (!(plain instanceof Refused refused && refused.cause() == Cause.RULES)) {
      return plain;
    }
    Outcome encrypted = attempt(candidate, database, "require", "prefer");
    return encrypted instanceof Unavailable(String message, _)
            && message.contains("not support SSL")
        ? plain
        : encrypted;
  }

  private Outcome attempt(Credentials candidate, String database, String mode, String kept) {
    try {
      Accepted accepted = server.login(login(candidate, database, mode));
      return new Accepted(
          login(candidate, database, kept), accepted.database(), accepted.superuser());
    } catch (SQLException e) {
      String message =
          String.valueOf(e.getMessage())
              .strip()
              .replaceAll("\\s*\\R\\s*", " ")
              .replaceFirst("\\.$", "");
      String state = String.valueOf(e.getSQLState());
      if (state.equals("22023") && message.contains("TimeZone")) {
        throw new UnsupportedProject(
            "could not log in: %s; the server does not know this machine's time zone, so run with TZ=GMT"
                .formatted(message));
      }
      return cause(state, message)
          .<Outcome>map(cause -> new Refused(candidate.user(), cause, message))
          .orElseGet(() -> new Unavailable(message, state.matches("0800.|5[37].*")));
    }
  }

  private static Login login(Credentials candidate, String database, String mode) {
    return new Login(database, candidate.user(), candidate.password(), Map.of("sslmode", mode));
  }

  private static Optional<Cause> cause(String state, String message) {
    if (state.equals("3D000") || state.equals("42501") || DATABASE.matcher(message).find()) {
      return Optional.of(Cause.DATABASE);
    }
    if (RULES.matcher(message).find() || TLS.matcher(message).find()) {
      return Optional.of(Cause.RULES);
    }
    if (CERTIFICATE.matcher(message).find()) {
      return Optional.of(Cause.CERTIFICATE);
    }
    return state.startsWith("28") || PASSWORD.matcher(message).find()
        ? Optional.of(Cause.PASSWORD)
        : Optional.empty();
  }
}
