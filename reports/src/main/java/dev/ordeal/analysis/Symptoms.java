package dev.ordeal.analysis;

import dev.ordeal.analysis.Symptom.Part;
import dev.ordeal.evidence.CommitResult;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.evidence.NotedFact;
import dev.ordeal.evidence.Reach;
import dev.ordeal.evidence.RunDescription;
import dev.ordeal.evidence.Views;
import dev.ordeal.names.Role;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the part that failed in a period, from the samples alone. At each instant the parts are
 * examined in the order in which they depend on each other: store and leader, the route to it,
 * replicas, the application. A missing sample never counts against a part.
 */
public final class Symptoms {
  private static final int INSTANTS = 100;

  /** The key is free for a moment in every healthy election. */
  private static final long ELECTION_NS = 2_000_000_000L;

  private static final long USUAL_COMMIT_NS = 250_000_000;
  private static final Optional<Integer> HEALTHY = Optional.of(200);

  private final Run run;
  private final List<String> neverPromoted;
  private final RunDescription members;
  private final Readings<Event.CommitProbe> commits;
  private final Readings<Event.ServerSample> servers;
  private final Readings<Event.AgentSample> agents;
  private final Readings<Event.StoreProbe> store;
  private final Readings<Event> proxies;
  private final Readings<Event.ProxySample> routes;
  private final Readings<Event.ClientOperation> clients;
  private final Readings<Event.ClientOperation> failures;
  private final Readings<Event.ApplicationCall> calls;
  private final Readings<Event.AddressSample> addresses;

  /**
   * @param neverPromoted the nodes whose tags exclude them from a failover
   */
  public Symptoms(Run run, List<String> neverPromoted) {
    this.run = run;
    this.neverPromoted = List.copyOf(neverPromoted);
    Evidence all = run.evidence();
    members = all.run();
    commits = new Readings<>(all.list(Event.CommitProbe.class), s -> s.node(), s -> s.sentNs());
    servers = new Readings<>(all.list(Event.ServerSample.class), s -> s.node(), s -> s.sentNs());
    agents = new Readings<>(all.list(Event.AgentSample.class), s -> s.node(), s -> s.sentNs());
    store = new Readings<>(all.list(Event.StoreProbe.class), s -> s.member(), s -> s.sentNs());
    proxies =
        new Readings<>(
            Views.<Event>concat(
                all.list(Event.ProxySample.class), all.list(Event.ProxySilent.class)),
            s ->
                s instanceof Event.ProxySilent silent
                    ? silent.proxy()
                    : ((Event.ProxySample) s).proxy(),
            Event::atNs);
    routes =
        new Readings<>(
            all.list(Event.ProxySample.class),
            s -> route(s.proxy(), s.backend(), s.node()),
            Event::atNs);
    clients = new Readings<>(run.operations(), s -> s.path(), s -> s.scheduledNs());
    failures =
        new Readings<>(
            Views.filter(run.operations(), s -> !Run.isServed(s)),
            s -> s.path(),
            s -> s.scheduledNs());
    addresses =
        new Readings<>(all.list(Event.AddressSample.class), s -> s.member(), s -> s.sentNs());
    calls = new Readings<>(all.list(Event.ApplicationCall.class), _ -> "", s -> s.scheduledNs());
  }

  private static String route(String proxy, String backend, String node) {
    return proxy + " " + backend + " " + node;
  }

  /**
   * The symptoms of the parts that failed for a third of the period or more, the longest first.
   *
   * @param nodes those that the violation concerns; other replicas matter only while reads fail
   */
  public List<Symptom> during(long fromNs, long toNs, List<String> nodes) {
    return frequentFirst(
            IntStream.range(0, INSTANTS)
                .mapToObj(i -> at(fromNs + (toNs - fromNs) / INSTANTS * i, nodes))
                .flatMap(Optional::stream),
            Symptom::subject)
        .filter(ofPart -> 3 * ofPart.size() >= INSTANTS)
        .map(ofPart ->
            frequentFirst(ofPart.stream(), Symptom::observation)
                .findFirst()
                .orElseThrow()
                .getFirst())
        .toList();
  }

  private static Stream<List<Symptom>> frequentFirst(
      Stream<Symptom> symptoms, Function<Symptom, String> key) {
    return symptoms
        .collect(Collectors.groupingBy(key, TreeMap::new, Collectors.toList()))
        .values()
        .stream()
        .sorted(Comparator.comparingInt(group -> -group.size()));
  }

  private Optional<Symptom> at(long at, List<String> nodes) {
    Optional<Span> term = run.leaders().lastUpTo(at);
    if (term.isEmpty()) {
      return Optional.empty();
    }
    String leader = term.get().node();
    boolean isHeld = at <= term.get().toNs();
    for (String node : members.nodes()) {
      if (commits(node, at) && (!node.equals(leader) || (!isHeld && nodes.contains(node)))) {
        return found(
            Part.AGENT,
            node,
            node.equals(leader)
                ? "it had lost the leader key, while its server went on committing"
                : "it let its server accept writes without being the leader");
      }
    }
    if (!commits(leader, at)) {
      return ofStore(at).or(() -> isHeld ? ofLeader(term.get(), at) : ofElection(term.get(), at));
    }
    if (fail(Run.PRIMARY, at)) {
      return ofRoute(Run.PRIMARY, leader, at);
    }
    return members.nodes().stream()
        .filter(node ->
            !node.equals(leader)
                && (nodes.contains(node) || (nodes.isEmpty() && fail(Run.REPLICAS, at))))
        .flatMap(node -> ofReplica(node, at).stream())
        .min(Comparator.comparing(Symptom::part))
        .or(() -> nodes.isEmpty() ? ofApplication(leader, at) : Optional.empty())
        .or(() ->
            // A wrong server in the backend fails only a share of the clients.
            nodes.isEmpty() && failures.show(Run.PRIMARY, at, _ -> true)
                ? ofOtherRoutes(Run.PRIMARY, leader, at)
                : Optional.empty());
  }

  private Optional<Symptom> ofStore(long at) {
    List<String> all = members.storeMembers();
    return !all.isEmpty()
            && all.stream()
                .allMatch(member -> store.show(member, at, s -> s.reach() != Reach.ANSWERED))
        ? Optional.of(new Symptom(Part.STORE, all, "none of its members accepted writes"))
        : Optional.empty();
  }

  private Optional<Symptom> ofLeader(Span term, long at) {
    String node = term.node();
    if (isTakingOver(term, at)) {
      return Optional.empty();
    }
    if (commits.show(node, at, s -> s.result() == CommitResult.READ_ONLY)) {
      boolean wasDemoted =
          servers.show(node, at, s -> s.role().equals(Optional.of(Role.REPLICA.name())))
              && run.commits(term.fromNs(), at).stream()
                  .anyMatch(commit -> commit.node().equals(node));
      return wasDemoted
          ? found(Part.AGENT, node, "it ran its server as a standby while it was still the leader")
          : found(Part.SERVER, node, "it was the leader, but read-only");
    }
    return ofSilentServer(node, at)
        .or(() ->
            commits.show(node, at, _ -> true)
                ? found(Part.SERVER, node, "it did not complete commits")
                : Optional.empty());
  }

  /** Whether a new leader is still before its first commit, which follows in the usual time. */
  private boolean isTakingOver(Span term, long at) {
    return run.commits(term.fromNs(), term.fromNs() + ELECTION_NS).stream()
        .filter(commit -> commit.node().equals(term.node()))
        .findFirst()
        .filter(first -> first.atNs() >= at)
        .isPresent();
  }

  private Optional<Symptom> ofElection(Span last, long at) {
    Optional<Span> next =
        run.leaders().spans().stream().filter(span -> span.fromNs() > at).findFirst();
    if (next.map(Span::fromNs).orElse(run.endNs()) - last.toNs() < ELECTION_NS
        || members.storeMembers().stream()
            .noneMatch(member -> store.show(member, at, s -> s.reach() == Reach.ANSWERED))) {
      return Optional.empty();
    }
    List<String> running =
        members.nodes().stream()
            .filter(node -> agents.show(node, at, s -> s.reach() == Reach.ANSWERED))
            .toList();
    if (running.contains(last.node())
        && next.filter(span -> span.node().equals(last.node())).isPresent()) {
      return found(
          Part.AGENT,
          last.node(),
          "it had lost the leader key, although the store accepted writes");
    }
    if (running.isEmpty()) {
      return ofSilentServer(last.node(), at);
    }
    List<String> eligible = running.stream().filter(node -> !neverPromoted.contains(node)).toList();
    return Optional.of(
        eligible.isEmpty()
            ? new Symptom(
                Part.TAGS,
                running,
                "every running node is tagged `nofailover` or has `failover_priority` 0")
            : new Symptom(
                Part.AGENT,
                eligible,
                "the leader key stayed free, although the store accepted writes"));
  }

  private Optional<Symptom> ofSilentServer(String node, long at) {
    if (!servers.show(node, at, s -> s.reach() != Reach.ANSWERED)) {
      return Optional.empty();
    }
    return agents.show(node, at, s -> s.reach() != Reach.ANSWERED)
        ? found(Part.NODE, node, "neither answered")
        : found(Part.SERVER, node, "it did not answer queries");
  }

  /** Clients fail although the server of {@code node} works. */
  private Optional<Symptom> ofRoute(String backend, String node, long at) {
    for (String proxy : members.proxies()) {
      // The statistics of a user's proxy may never have been readable.
      if (proxies.show(proxy, at, Event.ProxySilent.class::isInstance)
          && proxies.show(
              proxy, run.firstFaultNs().orElse(0L), Event.ProxySample.class::isInstance)) {
        return found(Part.PROXY, proxy, "it did not answer");
      }
      if (routes.show(route(proxy, backend, node), at, s -> !s.up())) {
        if (agents.show(node, at, s -> !status(s, backend).equals(HEALTHY))) {
          return found(Part.AGENT, node, "it failed its health check, although its server worked");
        }
        boolean getsReads =
            routes.show(route(proxy, Run.REPLICAS, node), at, Event.ProxySample::up);
        return found(
            Part.PROXY,
            proxy,
            getsReads
                ? "it sent reads but no writes to " + node + ", although that was the primary"
                : "it had marked " + node + " as down, although that server worked");
      }
    }
    return ofAddress(backend, node, at)
        .or(() -> ofOtherRoutes(backend, node, at))
        .or(() ->
            found(
                Part.ROUTE,
                node,
                "the server of " + node + " worked, but clients were not served"));
  }

  /** The virtual address belongs on the primary if nodes carry it, and otherwise on any proxy. */
  private Optional<Symptom> ofAddress(String backend, String primary, long at) {
    Predicate<String> lacks =
        member -> addresses.show(member, at, s -> s.held().equals(Optional.of(false)));
    boolean isMisplaced =
        addresses.targets().contains(primary)
            ? backend.equals(Run.PRIMARY) && lacks.test(primary)
            : !addresses.targets().isEmpty() && addresses.targets().stream().allMatch(lacks);
    if (!isMisplaced) {
      return Optional.empty();
    }
    List<String> holders =
        addresses.targets().stream()
            .filter(member -> addresses.show(member, at, s -> s.held().orElse(false)))
            .toList();
    return Optional.of(
        holders.isEmpty()
            ? new Symptom(
                Part.ADDRESS, List.copyOf(addresses.targets()), "no member that answered had it")
            : new Symptom(
                Part.ADDRESS,
                holders,
                "it stayed with %s, although %s was the primary"
                    .formatted(String.join(" and ", holders), primary)));
  }

  private Optional<Symptom> ofOtherRoutes(String backend, String node, long at) {
    return members.nodes().stream()
        .filter(other -> !other.equals(node))
        .flatMap(other -> ofStaleRoute(backend, other, at).stream())
        .findFirst();
  }

  private Optional<Symptom> ofStaleRoute(String backend, String node, long at) {
    return members.proxies().stream()
        .filter(proxy -> routes.show(route(proxy, backend, node), at, Event.ProxySample::up))
        .filter(_ ->
            agents.show(
                node, at, s -> s.reach() == Reach.ANSWERED && !status(s, backend).equals(HEALTHY)))
        .findFirst()
        .flatMap(proxy ->
            found(
                Part.PROXY,
                proxy,
                "it kept %s in its %s backend against the answer of that node's agent"
                    .formatted(node, backend)));
  }

  private Optional<Symptom> ofReplica(String node, long at) {
    if (servers.show(node, at, s -> s.role().equals(Optional.of(Role.PRIMARY.name())))) {
      return found(Part.AGENT, node, "it ran its server as a primary without being the leader");
    }
    if (servers.show(
            node, at, s -> s.streaming().equals(Optional.of(false)) && s.reach() == Reach.ANSWERED)
        && !run.evidence().hasNoted(new NotedFact.ArchiveFed(node))) {
      return found(Part.SERVER, node, "it did not stream");
    }
    return ofSilentServer(node, at)
        .or(() -> ofStaleRoute(Run.PRIMARY, node, at))
        .or(() -> ofStaleRoute(Run.REPLICAS, node, at))
        .or(() ->
            fail(Run.REPLICAS, at) && servers.show(node, at, _ -> true)
                ? ofRoute(Run.REPLICAS, node, at)
                : Optional.empty());
  }

  /** Only Ordeal's own clients can show that the route works. */
  private Optional<Symptom> ofApplication(String leader, long at) {
    if (!calls.show("", at, call -> call.error().isPresent())) {
      return Optional.empty();
    }
    return clients.show(Run.PRIMARY, at, Run::isServed)
        ? Optional.of(
            new Symptom(
                Part.APPLICATION,
                List.of(),
                "its calls failed while Ordeal's own clients were served"))
        : ofRoute(Run.PRIMARY, leader, at)
            .map(symptom ->
                symptom.part() != Part.ROUTE
                    ? symptom
                    : new Symptom(
                        Part.ROUTE,
                        symptom.members(),
                        "the server of "
                            + leader
                            + " worked; add `writes` to the workload to tell the application from"
                            + " its route"));
  }

  private boolean commits(String node, long at) {
    // A commit that waited shows only that the server worked at its end.
    return commits.show(
        node, at, s -> s.result() == CommitResult.COMMITTED && s.atNs() - at < USUAL_COMMIT_NS);
  }

  private boolean fail(String path, long at) {
    return clients.show(path, at, operation -> !Run.isServed(operation));
  }

  private static Optional<Integer> status(Event.AgentSample sample, String backend) {
    return backend.equals(Run.PRIMARY) ? sample.primaryStatus() : sample.replicaStatus();
  }

  private static Optional<Symptom> found(Part part, String member, String observation) {
    return Optional.of(new Symptom(part, List.of(member), observation));
  }
}
