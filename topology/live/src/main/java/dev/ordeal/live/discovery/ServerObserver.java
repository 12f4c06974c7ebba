package dev.ordeal.live.discovery;

import dev.ordeal.live.inspection.LoginSearch.Accepted;
import dev.ordeal.live.inspection.LoginSearch.Outcome;
import dev.ordeal.live.inspection.RunningPostgres;
import dev.ordeal.live.inspection.RunningService;
import dev.ordeal.live.network.Endpoint;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.Optional;

/** Observes the PostgreSQL server of one service, from one look to the next. */
final class ServerObserver {
  private final SurveyedServices copy;
  private final SurveyLogins logins;
  private int postmaster;
  private Optional<String> systemIdentifier = Optional.empty();
  private Optional<Accepted> login = Optional.empty();

  ServerObserver(SurveyedServices copy, SurveyLogins logins) {
    this.copy = copy;
    this.logins = logins;
  }

  /** The oldest of those that other services can reach, or else the oldest. */
  static Optional<RunningPostgres> in(RunningService service) {
    return RunningPostgres.in(service).stream()
        .min(Comparator.comparing(server -> endpoint(server).isEmpty()));
  }

  private static Optional<Endpoint> endpoint(RunningPostgres server) {
    return server.listeners().stream()
        .flatMap(listener -> ServiceObserver.endpoint(server.service(), listener).stream())
        .findFirst();
  }

  /**
   * @param awaited whether a base backup may be waiting for its checkpoint
   */
  SeenServer look(RunningPostgres server, boolean awaited) {
    if (postmaster != server.postmaster().pid() || systemIdentifier.isEmpty()) {
      systemIdentifier = server.systemIdentifier();
      postmaster = server.postmaster().pid();
    }
    Optional<Endpoint> endpoint = endpoint(server);
    if (endpoint.isEmpty()) {
      return new SeenServer(Optional.empty(), systemIdentifier, Optional.empty(), Optional.empty());
    }
    Optional<Integer> port = endpoint.map(Endpoint::port);
    // A checkpoint needs a superuser, which may have been found since.
    if (login.filter(known -> known.superuser() || !awaited).isEmpty()) {
      Outcome outcome =
          copy.fromAdmittedAddress(
              server.service().name(),
              endpoint.get().port(),
              () -> logins.at(endpoint.get(), Optional.empty()));
      if (!(outcome instanceof Accepted accepted)) {
        return new SeenServer(
            port, systemIdentifier, Optional.empty(), SurveyLogins.failure(outcome));
      }
      login = Optional.of(accepted);
    }
    try (var session = new ProbeSession(endpoint.get(), login.orElseThrow().login())) {
      SeenServer.Facts facts = session.facts();
      if (awaited && !facts.inRecovery()) {
        session.checkpoint();
      }
      return new SeenServer(port, systemIdentifier, Optional.of(facts), Optional.empty());
    } catch (SQLException e) {
      login = Optional.empty();
      return new SeenServer(
          port, systemIdentifier, Optional.empty(), Optional.of(ProbeSession.failure(e)));
    }
  }
}
