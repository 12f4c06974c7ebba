package dev.ordeal.environment.steady;

import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.running.SessionFailure;
import dev.ordeal.world.Moment;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Aborts the start of an environment when a login or a privilege is missing. Such an error must
 * last a few seconds, since scripts may still be creating roles and databases.
 */
final class LoginRefusals {
  private static final Duration PERSISTENCE = Duration.ofSeconds(5);

  /** Connection poolers report these with a general SQLSTATE. */
  private static final Pattern LOGIN =
      Pattern.compile("(?i)authenticat|no such user|pool_passwd|login rejected|not allowed");

  private static final Pattern DATABASE = Pattern.compile("(?i)no such database");

  private final World world;
  private final Map<String, Moment> since = new HashMap<>();

  LoginRefusals(World world) {
    this.world = world;
  }

  /**
   * Notes the latest result of an attempt.
   *
   * @param attempt completes "could not"
   * @param failure empty if it succeeded
   * @throws UnsupportedProject when it has been refused for too long
   */
  void check(String attempt, Optional<SessionFailure> failure) {
    Optional<String> hint = failure.flatMap(LoginRefusals::hint);
    if (failure.isEmpty() || hint.isEmpty()) {
      since.remove(attempt);
      return;
    }
    Moment now = world.monotonic();
    if (now.since(since.computeIfAbsent(attempt, _ -> now)).compareTo(PERSISTENCE) >= 0) {
      throw new UnsupportedProject(
          "could not %s: %s; %s".formatted(attempt, text(failure.get()), hint.get()));
    }
  }

  /** The first line of the error, without its severity. */
  static String text(SessionFailure failure) {
    return String.valueOf(failure.getMessage())
        .lines()
        .findFirst()
        .orElse("")
        .replaceFirst("^(FATAL|ERROR): +", "")
        .replaceFirst("\\.$", "");
  }

  /** The fix; empty if the error may pass by itself. */
  static Optional<String> hint(SessionFailure failure) {
    String state = failure.error();
    String message = text(failure);
    if (state.equals("3D000") || DATABASE.matcher(message).find()) {
      return Optional.of(
          "name an existing database in compose.logins.clients of the environment file");
    }
    if (state.startsWith("28") && message.contains("pg_hba.conf")) {
      return Optional.of(
          "allow that address in pg_hba.conf, or name a user that it allows in compose.logins of"
              + " the environment file");
    }
    if (state.startsWith("28") || LOGIN.matcher(message).find()) {
      return Optional.of(
          "give a valid user and password in compose.logins of the environment file");
    }
    if (state.equals("22023") && message.contains("TimeZone")) {
      return Optional.of("the server does not know this machine's time zone; run with TZ=GMT");
    }
    if (state.equals("42501")) {
      return Optional.of(
          "add compose.logins.superuser to the environment file, or grant the clients' user CONNECT"
              + " and CREATE on the database");
    }
    if (state.equals("42P01") || state.equals("3F000")) {
      return Optional.of(
          "name the database to which the route leads in compose.logins.clients of the environment"
              + " file");
    }
    return Optional.empty();
  }
}
