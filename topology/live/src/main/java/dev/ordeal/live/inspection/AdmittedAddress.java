package dev.ordeal.live.inspection;

import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.live.inspection.LoginSearch.Cause;
import dev.ordeal.live.inspection.LoginSearch.Outcome;
import dev.ordeal.live.inspection.LoginSearch.Refused;
import dev.ordeal.live.machine.ExecAnswer;
import dev.ordeal.live.machine.Machine;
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
 * @param owner the machine that owns the server's network namespace
 * @param own further addresses from which Ordeal connects
 * @param candidates the addresses of the services, the most promising first
 */
public record AdmittedAddress(
    Machine owner, int port, Collection<String> own, List<String> candidates) {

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

  /**
   * Runs a search. If the server's rules refuse its address, repeats it from the addresses of the
   * services, and keeps the first that gets further.
   */
  public Outcome search(Supplier<Outcome> search) {
    Outcome first = search.get();
    if (refusedAddress(first).filter(address -> !candidates.contains(address)).isEmpty()) {
      return first;
    }
    var sources = new TreeSet<>(own);
    sources.add(refusedAddress(first).orElseThrow());
    for (String candidate : candidates) {
      load(REMOVE + TRANSLATE.formatted(String.join(", ", sources), port, candidate));
      Outcome outcome = search.get();
      if (refusedAddress(outcome).isEmpty()) {
        return outcome;
      }
    }
    load(REMOVE);
    return first;
  }

  static Optional<String> refusedAddress(Outcome outcome) {
    return outcome instanceof Refused refused && refused.cause() == Cause.RULES
        ? ADDRESS.matcher(refused.message()).results().map(MatchResult::group).findFirst()
        : Optional.empty();
  }

  private void load(String rules) {
    ExecAnswer answer = owner.exec("root", LIMIT, "nft", rules);
    if (!answer.ok()) {
      throw new EnvironmentFailed(
          "could not load nftables rules on %s: %s"
              .formatted(owner.name(), answer.describe().lines().findFirst().orElse("")));
    }
  }
}
