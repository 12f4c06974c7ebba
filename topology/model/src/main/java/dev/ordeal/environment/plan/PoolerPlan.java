package dev.ordeal.environment.plan;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.ordeal.names.NodeName;
import dev.ordeal.yaml.Field;
import dev.ordeal.yaml.Form;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.Scalars;
import dev.ordeal.yaml.Values;
import java.time.Duration;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * PgBouncer, in each node's container or as one member between the clients and the proxy.
 *
 * @param size the number of server connections of a pool
 * @param restartsOnRoleChange whether the agent's callback {@code on_role_change} restarts it
 * @param loginRetry {@code server_login_retry}
 * @param isInFront whether it is the member {@link #MEMBER}
 * @param isNeverPaused whether switchovers leave a pooler in front running
 * @param connectTimeout {@code server_connect_timeout}; empty for PgBouncer's default
 */
public record PoolerPlan(
    Mode mode,
    int size,
    boolean restartsOnRoleChange,
    Duration loginRetry,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean isInFront,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean isNeverPaused,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Duration> connectTimeout) {
  public static final NodeName MEMBER = new NodeName("pooler");

  private static final Field<Boolean> IN_FRONT =
      Field.optional(
          "in-front",
          Scalars.SWITCH,
          "Whether one pooler stands between the clients and the proxy, instead of one on each"
              + " node.");
  private static final Field<Boolean> PAUSE =
      Field.optional(
          "pause", Scalars.SWITCH, "Whether a pooler in front is paused during a switchover.");

  private static final Duration USUAL_LOGIN_RETRY = Duration.ofSeconds(15);

  private static final Field<Duration> LOGIN_RETRY =
      Field.optional(
          "login-retry",
          Scalars.milliseconds("PgBouncer", Duration.ofMillis(100), Duration.ofMinutes(10)),
          "How long it waits after a failed login to its server, `server_login_retry`.");

  private static final Field<Duration> CONNECT_TIMEOUT =
      Field.optional(
          "connect-timeout",
          Scalars.milliseconds("PgBouncer", Duration.ofMillis(100), Duration.ofMinutes(10)),
          "How long a login to its server may take, `server_connect_timeout`.");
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
              Form.of(
                  "`pooler`", MODE, SIZE, RESTART, LOGIN_RETRY, CONNECT_TIMEOUT, IN_FRONT, PAUSE),
              new PoolerPlan(Mode.TRANSACTION, 20, false),
              (base, values) ->
                  new PoolerPlan(
                      values.get(MODE, base.mode),
                      values.get(SIZE, base.size),
                      values.get(RESTART, base.restartsOnRoleChange),
                      values.get(LOGIN_RETRY, base.loginRetry),
                      values.get(IN_FRONT, base.isInFront),
                      !values.get(PAUSE, !base.isNeverPaused),
                      values.get(CONNECT_TIMEOUT).or(base::connectTimeout))),
          "PgBouncer, on each node or in front of the proxy.");

  /** With PgBouncer's default for {@code server_login_retry}. */
  public PoolerPlan(Mode mode, int size, boolean restartsOnRoleChange) {
    this(mode, size, restartsOnRoleChange, USUAL_LOGIN_RETRY, false, false, Optional.empty());
  }

  void check(EnvironmentPlan plan, Values file, Problems problems) {
    Position place = file.positionOf(POOLER);
    if (!isInFront) {
      if (isNeverPaused || file.mapping().at(POOLER.name() + "." + PAUSE.name()).isPresent()) {
        problems.add(
            place, "only a pooler in front is paused", "add `in-front: on`, or remove `pause`");
      }
    } else if (plan.proxyNames().size() != 1
        || plan.virtualAddress().isPresent()
        || plan.security().tls().isPresent()) {
      problems.add(
          place,
          "a pooler in front needs exactly one proxy, and neither `security` nor `virtual-address`",
          "remove `in-front`, or the other keys");
    } else if (restartsOnRoleChange) {
      problems.add(
          place, "a pooler in front belongs to no node", "remove `restart-on-role-change`");
    } else if (plan.members().stream().filter(MEMBER::equals).count() > 1) {
      problems.add(
          place, "the name `pooler` is that of the pooler in front", "rename the other member");
    }
  }

  /** PgBouncer's {@code pool_mode}. */
  public enum Mode {
    SESSION,
    TRANSACTION
  }
}
