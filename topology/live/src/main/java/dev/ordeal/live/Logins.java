package dev.ordeal.live;

import dev.ordeal.environment.plan.ComposePlan.ApiLogin;
import dev.ordeal.live.inspection.RunningPatroni;
import dev.ordeal.live.sessions.JdbcConnector.Login;
import java.util.Optional;

/**
 * The credentials with which Ordeal logs in to the servers, the agents and the store of an
 * environment.
 *
 * @param probes can read the servers' statistics and write to the workload's tables
 * @param superuser empty if it is unknown
 * @param restApi empty if changes through the agents' REST API need no login
 * @param store how the agents of a copy reach their store; empty if that is unknown
 */
public record Logins(
    Login workload,
    Login probes,
    Optional<Login> superuser,
    Optional<ApiLogin> restApi,
    Optional<RunningPatroni.Store> store) {
  /** For a store that needs no login. */
  public Logins(
      Login workload, Login probes, Optional<Login> superuser, Optional<ApiLogin> restApi) {
    this(workload, probes, superuser, restApi, Optional.empty());
  }
}
