package dev.ordeal.live.discovery;

import dev.ordeal.environment.plan.ComposePlan;
import dev.ordeal.environment.plan.ComposePlan.DatabaseLogin;
import dev.ordeal.live.inspection.FoundLogins;
import dev.ordeal.live.inspection.LoginSearch;
import dev.ordeal.live.inspection.LoginSearch.Accepted;
import dev.ordeal.live.inspection.LoginSearch.Outcome;
import dev.ordeal.live.inspection.LoginSearch.Refused;
import dev.ordeal.live.inspection.LoginSearch.Unavailable;
import dev.ordeal.live.inspection.RunningPostgres;
import dev.ordeal.live.inspection.RunningService;
import dev.ordeal.live.inspection.SetupScripts;
import dev.ordeal.live.network.Credentials;
import dev.ordeal.live.network.Endpoint;
import dev.ordeal.live.sessions.JdbcConnector.Login;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds a database login for each port of a Compose project during discovery. It first tries those
 * that the user has given or that have worked elsewhere, because reading the others from the
 * services takes many calls to the engine.
 */
final class SurveyLogins {
  /** See {@link LoginSearch#find(List, List)}. */
  interface Attempt {
    Outcome at(Endpoint endpoint, List<Credentials> candidates, List<String> databases);
  }

  private final Attempt attempt;
  private final CopyOnWriteArrayList<Credentials> known = new CopyOnWriteArrayList<>();
  private final CopyOnWriteArrayList<String> databases = new CopyOnWriteArrayList<>();
  private final Consumer<FoundLogins> masking;
  private List<RunningService> services = List.of();
  private @Nullable FoundLogins found;

  /**
   * @param masking is told every password that was read
   */
  SurveyLogins(ComposePlan.Logins given, Consumer<FoundLogins> masking, Attempt attempt) {
    this.attempt = attempt;
    this.masking = masking;
    Stream.concat(given.workload().stream(), given.superuser().stream())
        .forEach(login -> remember(login.user(), login.password(), login.database()));
  }

  private void remember(String user, String password, String database) {
    known.addIfAbsent(new Credentials(user, password));
    databases.addIfAbsent(database);
  }

  /**
   * Starts a new look. The services are read again only if a program has opened or closed a port,
   * or Patroni has started.
   */
  synchronized void lookAt(Collection<RunningService> running) {
    List<?> before = listeners();
    services =
        running.stream()
            .sorted(Comparator.comparing(service -> RunningPostgres.in(service).isEmpty()))
            .toList();
    if (!listeners().equals(before)) {
      found = null;
    }
  }

  private List<?> listeners() {
    return services.stream()
        .map(each -> List.of(each.name(), each.listeners(), each.process("patroni")))
        .toList();
  }

  synchronized FoundLogins found() {
    if (found == null) {
      found = FoundLogins.in(services);
      masking.accept(found);
    }
    return found;
  }

  /**
   * @param database the only one to try; empty for any
   */
  Outcome at(Endpoint endpoint, Optional<String> database) {
    if (!known.isEmpty()) {
      Outcome outcome = attempt.at(endpoint, known, database.map(List::of).orElse(databases));
      if (!(outcome instanceof Refused refused)
          || (database.isPresent() && refused.cause() == LoginSearch.Cause.DATABASE)) {
        return outcome;
      }
    }
    return bestAt(endpoint, database);
  }

  /** Tries all logins, and so finds a superuser even if another login is known to work. */
  Outcome bestAt(Endpoint endpoint, Optional<String> database) {
    FoundLogins all = found();
    Outcome outcome =
        attempt.at(
            endpoint,
            Stream.concat(known.stream(), all.candidates().stream()).distinct().toList(),
            database
                .map(List::of)
                .orElse(
                    Stream.concat(all.databases().stream(), databases.stream())
                        .distinct()
                        .toList()));
    if (outcome instanceof Accepted accepted) {
      Login login = accepted.login();
      remember(login.user(), login.password(), accepted.database());
    }
    return outcome;
  }

  /** Tries nothing but {@code login}. */
  Outcome verify(Endpoint endpoint, DatabaseLogin login, String database) {
    return attempt.at(
        endpoint, List.of(new Credentials(login.user(), login.password())), List.of(database));
  }

  /** A refusal is not final while a script may still create roles, passwords and databases. */
  synchronized Obstacle refusal(String reason, String hint) {
    return services.stream().anyMatch(SetupScripts::runsScriptOfPatroni)
        ? Obstacle.step(reason + " (a script of Patroni is still running)")
        : Obstacle.refusal(reason, SetupScripts.timeNeeded(services), hint);
  }

  /** Why {@code outcome} is no login; empty if it is one. */
  static Optional<Failure> failure(Outcome outcome) {
    return switch (outcome) {
      case Accepted _ -> Optional.empty();
      case Refused refused -> Optional.of(new Failure(refused.message(), true));
      case Unavailable unavailable -> Optional.of(new Failure(unavailable.message(), false));
    };
  }
}
