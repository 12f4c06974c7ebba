package dev.ordeal.live.inspection;

import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.live.inspection.LoginSearch.Refused;
import dev.ordeal.world.Moment;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Decides when a refused login is final. A new server refuses logins until a script has created its
 * roles, passwords and databases, so the decision depends on whether such a script may be running.
 */
public final class LoginWait {
  /** Covers the gap between the start of a server and that of a script. */
  private static final Duration SHORT = Duration.ofSeconds(4);

  private static final Duration LONG = Duration.ofSeconds(30);

  private static final Set<String> TOOLS =
      Set.of("psql", "pg_isready", "createuser", "createdb", "pg_restore", "initdb");
  private static final Set<String> SHELLS = Set.of("sh", "bash", "dash", "ash");

  private final World world;
  private Optional<Moment> since = Optional.empty();

  public LoginWait(World world) {
    this.world = world;
  }

  /** Notes an attempt that was not refused. */
  public void reset() {
    since = Optional.empty();
  }

  /**
   * Notes a refusal.
   *
   * @param place the service or member that refused
   * @param key the login's key under {@code compose.logins} in the environment file
   * @param given whether the login is from there
   * @param services as they were before the attempt
   * @return what is awaited
   * @throws UnsupportedProject if the refusal is final
   */
  public String refused(
      String place,
      Refused refused,
      String key,
      boolean given,
      Collection<RunningService> services) {
    String reason =
        given
            ? "%s refused the login of user '%s' from the environment file: %s"
                .formatted(place, refused.user(), refused.message())
            : "%s refused every login found in the project, such as that of user '%s': %s"
                .formatted(place, refused.user(), refused.message());
    return missing(reason, hint(refused, "`compose.logins." + key + "`", given), services);
  }

  /** As {@link #refused}, for any other reason that an initialization script could remove. */
  public String missing(String reason, String hint, Collection<RunningService> services) {
    Moment now = world.monotonic();
    if (since.isEmpty() || services.stream().anyMatch(LoginWait::runsScriptOfPatroni)) {
      since = Optional.of(now);
    }
    Optional<RunningService> busy = services.stream().filter(LoginWait::mayInitialize).findFirst();
    if (now.isAfter(since.orElseThrow().plus(busy.isPresent() ? LONG : SHORT))) {
      throw new UnsupportedProject(reason + "; " + hint);
    }
    return reason
        + busy.map(each -> " (service " + each.name() + " may still be creating it)").orElse("");
  }

  private static String hint(Refused refused, String key, boolean given) {
    return switch (refused.cause()) {
      case RULES ->
          "pg_hba.conf admits it neither with nor without TLS; add a line for the project's"
              + " network";
      case CERTIFICATE ->
          "client certificates are not supported; let pg_hba.conf admit a user by password, and"
              + " give that user as "
              + key;
      case DATABASE -> "set `database` of " + key + " to a database that the user can connect to";
      case PASSWORD ->
          given
              ? "correct " + key + ", or remove it to use the login that the project itself has"
              : "give the user and the password as " + key + " in the environment file";
    };
  }

  /** Such as {@code post_init}, before whose end Patroni takes no leader key. */
  private static boolean runsScriptOfPatroni(RunningService service) {
    List<Integer> agents =
        service.processes().stream()
            .filter(each -> each.program().equals("patroni"))
            .map(RunningProcess::pid)
            .toList();
    // Older children are the entry point's, and the first process adopts those of others.
    return RunningPostgres.in(service).stream()
        .flatMap(server ->
            service.processes().stream().filter(each -> each.pid() > server.postmaster().pid()))
        .filter(each -> each.parent() != 1 && agents.contains(each.parent()))
        .anyMatch(each -> SHELLS.contains(each.program()) || TOOLS.contains(each.program()));
  }

  /** A client or a pause of a script runs in it, or it is a job: neither a server nor idle. */
  public static boolean mayInitialize(RunningService service) {
    boolean idle = service.processes().stream().anyMatch(LoginWait::waitsForever);
    return (service.listeners().isEmpty() && !idle)
        || service.processes().stream()
            .anyMatch(each ->
                TOOLS.contains(each.program())
                    || (each.program().equals("sleep") && !waitsForever(each)));
  }

  private static boolean waitsForever(RunningProcess process) {
    String arguments = String.join(" ", process.command().arguments());
    return process.program().equals("tail")
        || (process.program().equals("sleep") && !arguments.matches("\\d{1,2}(\\.\\d+)?s?"));
  }
}
