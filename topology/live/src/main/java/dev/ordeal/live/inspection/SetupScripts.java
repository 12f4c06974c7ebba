package dev.ordeal.live.inspection;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/** Recognizes the scripts that create the roles, passwords and databases of a new server. */
public final class SetupScripts {
  /** Covers the gap between the start of a server and that of a script. */
  private static final Duration SHORT = Duration.ofSeconds(4);

  private static final Duration LONG = Duration.ofSeconds(30);

  private static final Set<String> TOOLS =
      Set.of("psql", "pg_isready", "createuser", "createdb", "pg_restore", "initdb");
  private static final Set<String> SHELLS = Set.of("sh", "bash", "dash", "ash");

  private SetupScripts() {}

  /** How long a missing role, password or database may take to appear. */
  public static Duration timeNeeded(Collection<RunningService> services) {
    return services.stream().anyMatch(SetupScripts::mayInitialize) ? LONG : SHORT;
  }

  /** Such as {@code post_init}, before whose end Patroni takes no leader key. */
  public static boolean runsScriptOfPatroni(RunningService service) {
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
    boolean idle = service.processes().stream().anyMatch(SetupScripts::waitsForever);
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
