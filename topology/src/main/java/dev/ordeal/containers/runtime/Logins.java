package dev.ordeal.containers.runtime;

import dev.ordeal.containers.sessions.JdbcConnector.Login;
import dev.ordeal.environment.plan.ComposePlan.ApiLogin;
import java.util.Optional;

/**
 * The logins of an environment.
 *
 * @param probes can read the servers' statistics and write to the workload's tables
 * @param superuser empty if it is unknown
 * @param restApi empty if changes through the agents' REST API need no login
 */
public record Logins(
    Login workload, Login probes, Optional<Login> superuser, Optional<ApiLogin> restApi) {}
