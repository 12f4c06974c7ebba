package dev.ordeal.live.operations;

import dev.ordeal.environment.running.Operations;
import dev.ordeal.live.network.Endpoint;
import dev.ordeal.live.sessions.JdbcConnector.Login;
import dev.ordeal.live.sessions.SingleStatement;
import dev.ordeal.live.sessions.Sql;
import dev.ordeal.world.Moment;
import dev.ordeal.world.Task;
import dev.ordeal.world.TaskGroup;
import dev.ordeal.world.World;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Makes a switchover with a paused PgBouncer, as a script must under an agent that does not pause
 * it.
 *
 * @param console sends a command to the admin console, and returns any error
 * @param route where the pooler reaches the primary
 */
public record PausedSwitchover(
    World world, Function<String, Optional<String>> console, Endpoint route, Login login) {
  private static final Duration LIMIT = Duration.ofSeconds(2);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

  /** A proxy that still has the old primary too sends every other session there. */
  private static final int SESSIONS_IN_A_ROW = 3;

  /** Resumes the pooler as soon as the route has a new primary, which may be before the answer. */
  public Operations.Answer perform(Supplier<Operations.Answer> request, Duration limit) {
    Optional<String> before = primary();
    var answer = new AtomicReference<Operations.Answer>();
    TaskGroup group = world.group("switchover");
    try {
      Optional<Task> asking = Optional.empty();
      Optional<String> failure =
          before.isEmpty() ? Optional.of("its route leads to no primary") : send("PAUSE");
      if (failure.isEmpty()) {
        asking = Optional.of(group.spawn("request", () -> answer.set(request.get())));
        Moment deadline = world.monotonic().plus(limit);
        for (int inARow = 0; inARow < SESSIONS_IN_A_ROW && world.monotonic().isBefore(deadline); ) {
          boolean isOver = asking.get().isDone();
          inARow =
              primary().filter(now -> isOver || !before.equals(Optional.of(now))).isPresent()
                  ? inARow + 1
                  : 0;
          if (inARow == 0) {
            world.sleep(POLL_INTERVAL);
          }
        }
      }
      Optional<String> stuck = send("RESUME");
      asking.ifPresent(task -> task.join(limit));
      return failure
          .map("PgBouncer could not be paused: "::concat)
          .or(() -> stuck.map("PgBouncer could not be resumed: "::concat))
          .<Operations.Answer>map(reason -> new Operations.Answer.OfCommand(false, reason))
          .or(() -> Optional.ofNullable(answer.get()))
          .orElse(new Operations.Answer.None("the agent has not answered"));
    } finally {
      group.kill();
    }
  }

  /** The start time of the primary to which the route leads. */
  private Optional<String> primary() {
    try {
      return SingleStatement.execute(
          route, login, "select " + Sql.START_TIME + " where not pg_is_in_recovery()", LIMIT);
    } catch (SQLException e) {
      return Optional.empty();
    }
  }

  /** Returns the error. */
  private Optional<String> send(String command) {
    // In a cluster with both agents, a reference agent resumes it too.
    return console.apply(command).filter(error -> !error.contains("not paused"));
  }
}
