package dev.ordeal.live.discovery;

import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.live.inspection.FoundLogins;
import dev.ordeal.live.inspection.LoginSearch;
import dev.ordeal.live.inspection.RunningService;
import dev.ordeal.live.probes.HaproxyProbe;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Access to the running services in which a {@link Survey} discovers a cluster. Each kind of
 * environment that runs a user's own servers implements this.
 */
public interface SurveyedServices {

  /**
   * Whether every service was started or given up.
   *
   * @throws EnvironmentFailed if that has failed, or the copy is closed
   */
  boolean hasStarted();

  /** All services of the project, in the order of their names. */
  List<ServiceState> states();

  /** The running services that {@code wanted} accepts, by their names. */
  SortedMap<String, RunningService> inspect(Predicate<String> wanted);

  /**
   * Runs {@code search}, and repeats it from the addresses of the services if {@code pg_hba.conf}
   * admits only these.
   *
   * @param port that of the server in {@code service}
   */
  LoginSearch.Outcome fromAdmittedAddress(
      String service, int port, Supplier<LoginSearch.Outcome> search);

  /** Masks the passwords of {@code found} from now on. */
  void hide(FoundLogins found);

  /** {@code text} without passwords. */
  String masked(String text);

  /**
   * The last error in a service's log, or else the last line of a service that has exited; masked.
   */
  Optional<String> lastError(String service);

  /** A refusal of the project, at the place of {@code service} in its files. */
  EnvironmentFailed refusal(Optional<String> service, String reason, String hint);

  /** Gives access to the local sockets of {@code service}. */
  HaproxyProbe.Relay relayIn(RunningService service);
}
