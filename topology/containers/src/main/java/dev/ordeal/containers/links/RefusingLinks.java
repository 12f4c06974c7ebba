package dev.ordeal.containers.links;

import dev.ordeal.environment.Link;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Makes links refuse connections: a proxy is disabled while at least one holder requests it, which
 * also closes its open connections at once.
 */
public final class RefusingLinks {
  private static final Duration LIMIT = Duration.ofSeconds(30);

  private final Links links;
  private final Map<Object, List<Link>> holders = new LinkedHashMap<>();

  RefusingLinks(Links links) {
    this.links = links;
  }

  public synchronized void hold(Object holder, List<Link> refused) throws IOException {
    Set<Link> before = refused();
    holders.put(holder, List.copyOf(refused));
    try {
      for (Link link : refused()) {
        if (!before.contains(link)) {
          links.api().enable(links.proxy(link), false, LIMIT);
        }
      }
    } catch (IOException e) {
      holders.remove(holder);
      enable(refused);
      throw e;
    }
  }

  /**
   * Idempotent. If Toxiproxy hangs it is restarted, since the links would otherwise stay closed.
   *
   * @return a description of how they were opened
   * @throws IOException if the links may still be closed; the call can then be repeated
   */
  public String release(Object holder) throws IOException {
    List<Link> released = remove(holder);
    try {
      enable(released);
      return "proxies enabled";
    } catch (IOException stuck) {
      try {
        links.restart();
      } catch (IOException failed) {
        keep(holder, released);
        throw failed;
      }
      return "proxies enabled; Toxiproxy was restarted, which broke all connections";
    }
  }

  private synchronized List<Link> remove(Object holder) {
    return Objects.requireNonNullElse(holders.remove(holder), List.of());
  }

  private synchronized void keep(Object holder, List<Link> refused) {
    holders.put(holder, refused);
  }

  /** Enables those of {@code released} that no holder refuses any more. */
  private synchronized void enable(List<Link> released) throws IOException {
    Set<Link> stillRefused = refused();
    for (Link link : new LinkedHashSet<>(released)) {
      if (!stillRefused.contains(link)) {
        links.api().enable(links.proxy(link), true, LIMIT);
      }
    }
  }

  /** Closes the open connections of {@code link}. One that refuses new ones goes on doing so. */
  synchronized void closeConnections(Link link) throws IOException {
    links.api().enable(links.proxy(link), false, LIMIT);
    enable(List.of(link));
  }

  /** Refuses again after the proxy of {@code link} has been recreated. */
  synchronized void restore(Link link) throws IOException {
    if (refused().contains(link)) {
      links.api().enable(links.proxy(link), false, LIMIT);
    }
  }

  synchronized void clear() {
    holders.clear();
  }

  private Set<Link> refused() {
    Set<Link> refused = new LinkedHashSet<>();
    holders.values().forEach(refused::addAll);
    return refused;
  }
}
