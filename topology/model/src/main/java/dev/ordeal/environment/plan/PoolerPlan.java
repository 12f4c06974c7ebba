package dev.ordeal.environment.plan;

import dev.ordeal.yaml.Field;
import dev.ordeal.yaml.Form;
import dev.ordeal.yaml.Scalars;
import java.time.Duration;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * PgBouncer in each node's container, in front of its server.
 *
 * @param size the number of server connections of a pool
 * @param restartsOnRoleChange whether the agent's callback {@code on_role_change} restarts it
 * @param loginRetry {@code server_login_retry}
 */
public record PoolerPlan(Mode mode, int size, boolean restartsOnRoleChange, Duration loginRetry) {
  private static final Duration USUAL_LOGIN_RETRY = Duration.ofSeconds(15);

  private static final Field<Duration> LOGIN_RETRY =
      Field.optional(
          "login-retry",
          Scalars.milliseconds("PgBouncer", Duration.ofMillis(100), Duration.ofMinutes(10)),
          "How long it waits after a failed login to its server, `server_login_retry`.");

  private static final Field<Mode> MODE =
      Field.optional(
          "mode",
          Scalars.oneOf("a pool mode", Mode.class),
          "When a server connection returns to the pool.");
  private static final Field<Integer> SIZE =
      Field.optional("size", Scalars.count(1, 10_000), "The number of server connections.");
  private static final Field<Boolean> RESTART =
      Field.optional(
          "restart-on-role-change",
          Scalars.SWITCH,
          "Whether the agent restarts the pooler when the role of its node changes.");

  static final Field<UnaryOperator<Optional<PoolerPlan>>> POOLER =
      Field.optional(
          "pooler",
          SwitchOrForm.of(
              Form.of("`pooler`", MODE, SIZE, RESTART, LOGIN_RETRY),
              new PoolerPlan(Mode.TRANSACTION, 20, false),
              (base, values) ->
                  new PoolerPlan(
                      values.get(MODE, base.mode),
                      values.get(SIZE, base.size),
                      values.get(RESTART, base.restartsOnRoleChange),
                      values.get(LOGIN_RETRY, base.loginRetry))),
          "PgBouncer on each node, through which clients reach its server.");

  /** With PgBouncer's default for {@code server_login_retry}. */
  public PoolerPlan(Mode mode, int size, boolean restartsOnRoleChange) {
    this(mode, size, restartsOnRoleChange, USUAL_LOGIN_RETRY);
  }

  /** PgBouncer's {@code pool_mode}. */
  public enum Mode {
    SESSION,
    TRANSACTION
  }
}
