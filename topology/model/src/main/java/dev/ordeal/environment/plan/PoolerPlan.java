package dev.ordeal.environment.plan;

import dev.ordeal.yaml.Field;
import dev.ordeal.yaml.Form;
import dev.ordeal.yaml.Scalars;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * PgBouncer in each node's container, in front of its server.
 *
 * @param size the number of server connections of a pool
 * @param restartsOnRoleChange whether the agent's callback {@code on_role_change} restarts it
 */
public record PoolerPlan(Mode mode, int size, boolean restartsOnRoleChange) {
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
              Form.of("`pooler`", MODE, SIZE, RESTART),
              new PoolerPlan(Mode.TRANSACTION, 20, false),
              (base, values) ->
                  new PoolerPlan(
                      values.get(MODE, base.mode),
                      values.get(SIZE, base.size),
                      values.get(RESTART, base.restartsOnRoleChange))),
          "PgBouncer on each node, through which clients reach its server.");

  /** PgBouncer's {@code pool_mode}. */
  public enum Mode {
    SESSION,
    TRANSACTION
  }
}
