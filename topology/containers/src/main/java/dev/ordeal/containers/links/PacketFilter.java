package dev.ordeal.containers.links;

import dev.ordeal.containers.engine.KeptShell;
import dev.ordeal.containers.engine.MemberContainer;
import dev.ordeal.environment.Link;
import dev.ordeal.environment.fault.Cut;
import dev.ordeal.environment.fault.Cut.Flow;
import dev.ordeal.live.machine.ExecAnswer;
import dev.ordeal.live.network.Endpoint;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Drops packets of links in the Toxiproxy container's network namespace, and refuses Toxiproxy's
 * connections to members that are down. Every change rewrites all sets of the filter in one
 * transaction, so that overlapping cuts do not interfere: a flow is dropped while at least one
 * holder requests it.
 */
public final class PacketFilter {
  private static final Duration LIMIT = Duration.ofSeconds(30);
  private static final String MISSING = "/run/ordeal/no-packet-drop";

  private final KeptShell shell;
  private final Function<Link, Endpoint> listen;
  private final Map<Object, List<Flow>> holders = new LinkedHashMap<>();
  private SortedSet<String> down = new TreeSet<>();

  /**
   * @param listen where a link listens
   */
  public PacketFilter(MemberContainer toxiproxy, Function<Link, Endpoint> listen) {
    this.shell = toxiproxy.shell();
    this.listen = listen;
  }

  /** Why packets cannot be dropped; empty if they can. */
  public synchronized Optional<String> obstacle() throws IOException {
    return reason(shell.run("cat " + MISSING, LIMIT));
  }

  /** The same for a Toxiproxy container that has started. */
  public static Optional<String> obstacle(MemberContainer toxiproxy) {
    return reason(toxiproxy.exec("root", LIMIT, "cat", MISSING));
  }

  private static Optional<String> reason(ExecAnswer file) {
    return file.ok() ? Optional.of(file.output().strip()) : Optional.empty();
  }

  /** Drops {@code flows} until {@code holder} releases them. */
  public synchronized void hold(Object holder, List<Cut.Flow> flows) throws IOException {
    holders.put(holder, List.copyOf(flows));
    try {
      apply();
    } catch (IOException e) {
      holders.remove(holder);
      throw e;
    }
  }

  /** Idempotent; to be repeated when it fails. */
  public synchronized void release(Object holder) throws IOException {
    List<Flow> released = holders.remove(holder);
    if (released != null) {
      try {
        apply();
      } catch (IOException e) {
        holders.put(holder, released);
        throw e;
      }
    }
  }

  /** Lets all packets of links through; does nothing where the kernel has no filter. */
  public synchronized void flush() throws IOException {
    holders.clear();
    applyIfAvailable();
  }

  /** Refuses new connections to the members at {@code addresses}. Idempotent. */
  synchronized void refuse(Collection<String> addresses) throws IOException {
    SortedSet<String> more = new TreeSet<>(down);
    if (more.addAll(addresses)) {
      setRefused(more);
    }
  }

  /** Ends {@link #refuse}. Idempotent. */
  synchronized void admit(Collection<String> addresses) throws IOException {
    SortedSet<String> less = new TreeSet<>(down);
    if (less.removeAll(addresses)) {
      setRefused(less);
    }
  }

  private void setRefused(SortedSet<String> addresses) throws IOException {
    SortedSet<String> before = down;
    down = addresses;
    try {
      applyIfAvailable();
    } catch (IOException e) {
      down = before;
      throw e;
    }
  }

  private void apply() throws IOException {
    run("nft '" + script() + "'");
  }

  private void applyIfAvailable() throws IOException {
    run("[[ -e " + MISSING + " ]] || nft '" + script() + "'");
  }

  /** Returns its output. */
  String run(String command) throws IOException {
    ExecAnswer answer = shell.run(command, LIMIT);
    if (!answer.ok()) {
      throw new IOException("nft: " + answer.describe());
    }
    return answer.output();
  }

  void close() {
    shell.close();
  }

  private String script() {
    return script(holders.values().stream().flatMap(List::stream).toList(), listen, down);
  }

  /** The nft transaction after which the filter drops and refuses exactly these. */
  static String script(List<Flow> flows, Function<Link, Endpoint> listen, SortedSet<String> down) {
    SortedSet<String> in = new TreeSet<>();
    SortedSet<String> out = new TreeSet<>();
    for (Flow flow : flows) {
      Endpoint endpoint = listen.apply(flow.link());
      String element = endpoint.address() + " . " + endpoint.port();
      if (flow.requests()) {
        in.add(element);
      }
      if (flow.answers()) {
        out.add(element);
      }
    }
    return setContents("drop_in", in) + setContents("drop_out", out) + setContents("down", down);
  }

  private static String setContents(String set, SortedSet<String> elements) {
    String flush = "flush set ip ordeal " + set + "; ";
    return elements.isEmpty()
        ? flush
        : elements.stream()
            .collect(
                Collectors.joining(", ", flush + "add element ip ordeal " + set + " { ", " }; "));
  }
}
