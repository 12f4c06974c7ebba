package dev.ordeal.containers.links;

import dev.ordeal.environment.Link;
import eu.rekawek.toxiproxy.model.ToxicDirection;
import eu.rekawek.toxiproxy.model.ToxicList;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Adds and removes the Toxiproxy toxics, such as latency, that make up one fault. Removal can
 * block: Toxiproxy first writes each chunk that it still holds, for at most five seconds, to a
 * receiver that may no longer read. So each removal has a limit, after which the toxic's
 * connections are closed.
 */
public final class Toxics {
  private static final Duration ADD_LIMIT = Duration.ofSeconds(30);
  private static final Duration REMOVE_LIMIT = Duration.ofSeconds(7);

  private final Links links;
  private final String name;
  private final List<Toxic> toxics = new ArrayList<>();

  /** One toxic, with what it takes to add it again. */
  record Toxic(Link link, String name, ToxicDirection direction, Kind kind) {
    void addTo(Links links) throws IOException {
      links.api().add(links.proxy(link), list -> kind.make(list, name, direction), ADD_LIMIT);
    }
  }

  private interface Step {
    void take(String proxy, String toxic, Duration limit) throws IOException;
  }

  /** Creates one kind of toxic by Toxiproxy's client. */
  @FunctionalInterface
  public interface Kind {
    void make(ToxicList toxics, String name, ToxicDirection direction) throws IOException;
  }

  /**
   * @param name unique among the faults in force
   */
  public Toxics(Links links, String name) {
    this.links = links;
    this.name = name;
  }

  /** Adds one toxic for each direction. */
  public void addBoth(Link link, Kind kind) throws IOException {
    add(link, ToxicDirection.UPSTREAM, kind);
    add(link, ToxicDirection.DOWNSTREAM, kind);
  }

  /** Adds one toxic; when that fails, those added before are removed too. */
  public void add(Link link, ToxicDirection direction, Kind kind) throws IOException {
    Toxic toxic =
        new Toxic(link, name + "-" + direction.name().toLowerCase(Locale.ROOT), direction, kind);
    toxics.add(toxic);
    try {
      links.add(toxic);
    } catch (IOException e) {
      remove();
      throw e;
    }
  }

  /** How many toxics Toxiproxy lists, as text; empty when one is missing. */
  public Optional<String> listed() throws IOException {
    Map<Link, List<String>> expected = new LinkedHashMap<>();
    for (Toxic toxic : toxics) {
      expected.computeIfAbsent(toxic.link(), _ -> new ArrayList<>()).add(toxic.name());
    }
    for (var each : expected.entrySet()) {
      List<String> listed = links.api().toxics(links.proxy(each.getKey()), ADD_LIMIT);
      if (!listed.containsAll(each.getValue())) {
        return Optional.empty();
      }
    }
    return Optional.of(
        "Toxiproxy has %d toxics on %s"
            .formatted(
                toxics.size(), expected.size() == 1 ? "1 link" : expected.size() + " links"));
  }

  /**
   * Removes them all. Idempotent.
   *
   * @return a description of how they were removed
   */
  public String remove() throws IOException {
    // First, so that a restart of Toxiproxy brings none of them back.
    links.forget(toxics);
    List<String> forced = new ArrayList<>();
    boolean restarted = false;
    // A removal waits five seconds for each chunk of a connection that was closed meanwhile. Once
    // the toxic is disarmed, Toxiproxy notices that and drops the connection.
    for (Step step : List.<Step>of(links.api()::disarm, links.api()::remove)) {
      for (Toxic toxic : toxics) {
        String proxy = links.proxy(toxic.link());
        try {
          step.take(proxy, toxic.name(), REMOVE_LIMIT);
        } catch (IOException slow) {
          if (removedByForce(toxic)) {
            forced.add(proxy);
          } else {
            links.restart();
            restarted = true;
          }
        }
      }
    }
    toxics.clear();
    if (restarted) {
      return "toxics removed; Toxiproxy was restarted, which broke all connections";
    }
    return forced.isEmpty()
        ? "toxics removed"
        : "toxics removed; connections had to be closed by force on " + String.join(", ", forced);
  }

  private boolean removedByForce(Toxic toxic) {
    try {
      links.refusals().closeConnections(toxic.link());
      links.api().remove(links.proxy(toxic.link()), toxic.name(), ADD_LIMIT);
      return true;
    } catch (IOException stuck) {
      return false;
    }
  }
}
