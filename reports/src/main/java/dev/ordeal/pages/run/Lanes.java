package dev.ordeal.pages.run;

import dev.ordeal.analysis.AlertSpan;
import dev.ordeal.analysis.FaultSpan;
import dev.ordeal.analysis.Run;
import dev.ordeal.analysis.WriteSpan;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Event.KubernetesChange.Aspect;
import dev.ordeal.evidence.Reach;
import dev.ordeal.names.Role;
import dev.ordeal.pages.run.Stretch.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Builds the lanes of a run's timeline below those of its clients: faults, proxies, nodes, store.
 */
final class Lanes {
  /** Members of the store are polled rarely while nothing happens. */
  private static final long STORE_GAP_NS = 4_000_000_000L;

  private final Run run;

  private Lanes(Run run) {
    this.run = run;
  }

  static List<Lane> of(Run run) {
    return of(run, 0);
  }

  /**
   * @param spacing faults that begin within so many seconds are in different rows, so that their
   *     names have room in a picture that cannot be zoomed
   */
  static List<Lane> of(Run run, double spacing) {
    var lanes = new Lanes(run);
    List<Lane> all = new ArrayList<>();
    all.add(new Lane("faults", lanes.faults(spacing)));
    run.evidence().run().proxies().forEach(proxy -> all.add(lanes.proxy(proxy)));
    List<Stretch> service = lanes.reported(Aspect.ENDPOINTS, _ -> true, Kind.ROUTES);
    if (!service.isEmpty()) {
      all.add(new Lane("Service", List.of(service)));
    }
    run.evidence().run().nodes().forEach(node -> all.add(lanes.node(node)));
    if (service.isEmpty()) {
      all.add(new Lane("store", List.of(lanes.store())));
    }
    if (!run.evidence().list(Event.AlertsRead.class).isEmpty()) {
      all.add(new Lane("alerts", lanes.alerts()));
    }
    return all;
  }

  /** Overlapping faults are in different rows. */
  private List<List<Stretch>> faults(double spacing) {
    List<List<Stretch>> rows = new ArrayList<>();
    for (FaultSpan fault : run.faults()) {
      long toNs =
          fault.healedNs().orElse(fault.failure().isPresent() ? fault.askedNs() : run.endNs());
      String text = fault.words() + fault.failure().map(why -> " (failed)").orElse("");
      Stretch bar = Stretch.of(fault.askedNs(), toNs, Kind.FAULT, text);
      rowFor(rows, bar.from(), spacing).add(bar);
    }
    return rows;
  }

  /** Alerts that are active at once are in different rows. */
  private List<List<Stretch>> alerts() {
    List<List<Stretch>> rows = new ArrayList<>();
    rows.add(new ArrayList<>());
    for (AlertSpan alert : AlertSpan.of(run)) {
      rowFor(rows, Stretch.seconds(alert.fromNs()), 0)
          .add(
              Stretch.of(
                  alert.fromNs(),
                  alert.toNs().orElse(run.endNs()),
                  alert.isFiring() ? Kind.FIRING : Kind.PENDING,
                  alert.words() + (alert.isFiring() ? " fires" : " is pending")));
    }
    return rows;
  }

  /** The first row that is free at {@code from}, or a new one. */
  private static List<Stretch> rowFor(List<List<Stretch>> rows, double from, double spacing) {
    return rows.stream()
        .filter(row ->
            row.isEmpty() || (row.getLast().to() <= from && row.getLast().from() + spacing <= from))
        .findFirst()
        .orElseGet(() -> {
          rows.add(new ArrayList<>());
          return rows.getLast();
        });
  }

  private Lane node(String node) {
    List<Stretch> leaderKey =
        run.leaders().spans().stream()
            .filter(span -> span.node().equals(node))
            .map(span -> Stretch.of(span.fromNs(), span.toNs(), Kind.LEADER, "leader key"))
            .toList();
    List<Stretch> commits =
        run.writeSpans().stream()
            .filter(span -> span.node().equals(node))
            .map(span -> acceptsWrites(span))
            .toList();
    List<Stretch> pod = reported(Aspect.POD, node::equals, Kind.ANSWERS);
    return new Lane(
        node,
        pod.isEmpty()
            ? List.of(leaderKey, commits, roles(node))
            : List.of(leaderKey, commits, roles(node), pod));
  }

  /**
   * The states of an object in Kubernetes.
   *
   * @param serving that of a state in which some member is ready
   */
  private List<Stretch> reported(Aspect aspect, Predicate<String> object, Kind serving) {
    List<Event.KubernetesChange> changes =
        run.evidence()
            .of(Event.KubernetesChange.class)
            .filter(change -> change.aspect() == aspect && object.test(change.object()))
            .toList();
    List<Stretch> states = new ArrayList<>();
    for (int i = 0; i < changes.size(); i++) {
      Event.KubernetesChange change = changes.get(i);
      long toNs = i + 1 < changes.size() ? changes.get(i + 1).atNs() : run.endNs();
      states.add(
          Stretch.of(
              change.atNs(),
              toNs,
              change.nodes().isEmpty() ? Kind.CLOSED : serving,
              change.words()));
    }
    return states;
  }

  /**
   * A write commits between its sending and its answer, so only the time within both is certain.
   */
  private static Stretch acceptsWrites(WriteSpan span) {
    return Stretch.of(
        span.firstAtNs(),
        Math.max(span.firstAtNs(), span.lastSentNs()),
        Kind.COMMITS,
        "accepts writes");
  }

  private List<Stretch> roles(String node) {
    var states = new StateTracker();
    run.evidence()
        .of(Event.ServerSample.class)
        .filter(sample -> sample.node().equals(node))
        .forEach(sample -> {
          String role = sample.role().orElse("no role");
          Kind kind = role.equalsIgnoreCase(Role.PRIMARY.name()) ? Kind.PRIMARY : Kind.REPLICA;
          boolean answered = sample.reach() == Reach.ANSWERED;
          boolean refused = sample.reach() == Reach.REFUSED;
          states.add(
              sample.sentNs(),
              sample.atNs(),
              answered ? kind : refused ? Kind.CLOSED : Kind.SILENT,
              answered
                  ? role.toLowerCase(Locale.ROOT)
                  : refused ? "refuses connections" : "no answer");
        });
    return states.all();
  }

  /** Where the proxy sends writes. */
  private Lane proxy(String proxy) {
    var states = new StateTracker();
    var up = new TreeSet<String>();
    long atNs = -1;
    for (Event event : run.evidence().events()) {
      if (event instanceof Event.ProxySample sample
          && sample.proxy().equals(proxy)
          && sample.backend().equals(Run.PRIMARY)) {
        // One answer of the proxy is a sample for each node, all of the same instant.
        if (sample.atNs() != atNs) {
          routes(states, atNs, up);
          up.clear();
          atNs = sample.atNs();
        }
        if (sample.up()) {
          up.add(sample.node());
        }
      } else if (event instanceof Event.ProxySilent silent && silent.proxy().equals(proxy)) {
        routes(states, atNs, up);
        atNs = -1;
        states.add(silent.sentNs(), silent.atNs(), Kind.SILENT, "no answer");
      }
    }
    routes(states, atNs, up);
    return new Lane(proxy, List.of(states.all()));
  }

  private static void routes(StateTracker states, long atNs, Set<String> up) {
    if (atNs >= 0) {
      states.add(
          atNs,
          atNs,
          up.isEmpty() ? Kind.CLOSED : Kind.ROUTES,
          up.isEmpty() ? "no node for writes" : "routes writes to " + String.join(", ", up));
    }
  }

  /** Which members of the store answer. */
  private List<Stretch> store() {
    var states = new StateTracker(STORE_GAP_NS);
    Map<String, Reach> members = new TreeMap<>();
    run.evidence()
        .of(Event.StoreProbe.class)
        .forEach(probe -> {
          members.put(probe.member(), probe.reach());
          List<String> silent =
              members.entrySet().stream()
                  .filter(member -> member.getValue() != Reach.ANSWERED)
                  .map(Map.Entry::getKey)
                  .toList();
          states.add(
              probe.sentNs(),
              probe.atNs(),
              silent.isEmpty() ? Kind.ANSWERS : Kind.SILENT,
              silent.isEmpty()
                  ? "all members answer"
                  : silent.size() == members.size()
                      ? "no answer"
                      : "no answer from " + String.join(", ", silent));
        });
    return states.all();
  }
}
