package dev.ordeal.live.inspection;

import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.live.inspection.LoginSearch.Cause;
import dev.ordeal.live.inspection.LoginSearch.Outcome;
import dev.ordeal.live.inspection.LoginSearch.Refused;
import dev.ordeal.live.machine.ExecAnswer;
import dev.ordeal.live.machine.Machine;
import dev.ordeal.live.machine.Parallel;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Gets past a {@code pg_hba.conf} of a copy that admits only the project's own services: the
 * server's network namespace presents Ordeal's connections as coming from one of them. The user's
 * rules stay as they are, and no connection between the services changes.
 *
 * @param servers all of a cluster, since they share their rules
 * @param own further addresses from which Ordeal connects
 * @param candidates the addresses of the services, the most promising first
 */
public record AdmittedAddress(
    List<Server> servers, Collection<String> own, List<String> candidates) {
  /**
   * @param owner the machine that owns the server's network namespace
   */
  public record Server(Machine owner, int port) {}

  private static final Duration LIMIT = Duration.ofSeconds(20);
  private static final Pattern ADDRESS = Pattern.compile("\\b\\d{1,3}(\\.\\d{1,3}){3}\\b");

  private static final String REMOVE =
      """
      table ip ordeal_clients {}
      delete table ip ordeal_clients
      """;

  /** After the chain that gives the connections of links their sources' addresses. */
  private static final String TRANSLATE =
      """
      table ip ordeal_clients {
        chain arrive {
          type nat hook input priority 160; policy accept;
          ip saddr { %s } tcp dport %d snat to %s
        }
      }
      """;

  /** Whether the server's rules have refused the address from which a search came. */
  public static boolean isNeeded(Outcome outcome) {
    return refusedAddress(outcome).isPresent();
  }

  /**
   * Repeats a search from the addresses of the services, and keeps the first that gets further.
   *
   * @param first the outcome from this machine's own address
   */
  public Outcome search(Outcome first, Supplier<Outcome> search) {
    if (refusedAddress(first).filter(address -> !candidates.contains(address)).isEmpty()) {
      return first;
    }
    var sources = new TreeSet<>(own);
    sources.add(refusedAddress(first).orElseThrow());
    for (String candidate : candidates) {
      String from = String.join(", ", sources);
      Parallel.forEach(
          servers,
          each -> load(each.owner(), REMOVE + TRANSLATE.formatted(from, each.port(), candidate)));
      Outcome outcome = search.get();
      if (refusedAddress(outcome).isEmpty()) {
        return outcome;
      }
    }
    Parallel.forEach(servers, each -> load(each.owner(), REMOVE));
    return first;
  }

  private static Optional<String> refusedAddress(Outcome outcome) {
    return outcome instanceof Refused refused && refused.cause() == Cause.RULES
        ? ADDRESS.matcher(refused.message()).results().map(MatchResult::group).findFirst()
        : Optional.empty();
  }

  private static void load(Machine owner, String rules) {
    ExecAnswer answer = owner.exec("root", LIMIT, "nft", rules);
    if (!answer.ok()) {
      throw new EnvironmentFailed(
          "could not load nftables rules on %s: %s"
              .formatted(owner.name(), answer.describe().lines().findFirst().orElse("")));
    }
  }
}
