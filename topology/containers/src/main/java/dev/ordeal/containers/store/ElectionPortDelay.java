package dev.ordeal.containers.store;

import dev.ordeal.containers.links.Links;
import dev.ordeal.environment.Link;
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.live.LiveStores;
import dev.ordeal.live.machine.ExecAnswer;
import dev.ordeal.live.network.Endpoint;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Keeps Toxiproxy from disturbing a store's election, by letting followers wait for a port that a
 * new leader opens only afterwards. They usually connect a moment too early, and retry when they
 * are refused. Toxiproxy would accept the connection and close it, which makes them abandon the
 * election. So such links refuse connections for 150 ms after a first attempt.
 */
public final class ElectionPortDelay {
  private static final Duration LIMIT = Duration.ofSeconds(30);

  /** A retry may come a second after the first attempt. The links' own filter runs earlier. */
  private static final String TABLE =
      """
      table ip late_listeners {
        set attempted { type ipv4_addr . inet_service; flags dynamic,timeout; timeout 1500ms; size 1024; }
        set refused { type ipv4_addr . inet_service; flags dynamic,timeout; timeout 150ms; size 1024; }
        chain attempt {
          ip daddr . tcp dport != @attempted add @attempted { ip daddr . tcp dport } add @refused { ip daddr . tcp dport }
          ip daddr . tcp dport @refused reject with tcp reset
        }
        chain hear {
          type filter hook input priority filter + 1; policy accept;
          tcp flags & (fin | syn | rst | ack) == syn ip daddr . tcp dport { %s } jump attempt
        }
      }
      """;

  private ElectionPortDelay() {}

  /**
   * Adds the rules for those of {@code all} that need them.
   *
   * @return a note if the engine's kernel does not support them
   */
  public static Optional<String> install(StoreKind kind, List<Link> all, Links links) {
    String late =
        all.stream()
            .filter(link -> !LiveStores.of(kind).alwaysListens(link.port()))
            .map(links::listen)
            .map(ElectionPortDelay::element)
            .collect(Collectors.joining(", "));
    if (late.isEmpty()) {
      return Optional.empty();
    }
    ExecAnswer answer = links.toxiproxy().exec("root", LIMIT, "nft", TABLE.formatted(late));
    return answer.ok()
        ? Optional.empty()
        : Optional.of(
            "elections of %s may take several attempts, because the container engine's kernel cannot reject packets"
                .formatted(kind.title()));
  }

  private static String element(Endpoint endpoint) {
    return endpoint.address() + " . " + endpoint.port();
  }
}
