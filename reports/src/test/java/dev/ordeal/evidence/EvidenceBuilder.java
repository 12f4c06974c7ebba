package dev.ordeal.evidence;

import dev.ordeal.names.Role;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * Builds evidence for tests, with times in milliseconds since the start of the run. By default
 * there are three nodes with asynchronous replication. Events are sorted by {@code atNs}.
 */
public final class EvidenceBuilder {
  private static final long MS = 1_000_000;
  private final List<Event> events = new ArrayList<>();
  private List<String> nodes = List.of("node1", "node2", "node3");
  private final List<UnaryOperator<RunDescription>> changes = new ArrayList<>();
  private long nextOperation = 1;

  private RunDescription description() {
    var timing = new TreeMap<String, Double>();
    timing.put("ttl", 30.0);
    timing.put("loop_wait", 10.0);
    timing.put("retry_timeout", 10.0);
    RunDescription run =
        new RunDescription(
            Event.SCHEMA,
            "made by hand",
            "made-by-hand.yaml",
            "0".repeat(64),
            "",
            "three-nodes",
            "patroni",
            "simulated",
            7,
            "2026-01-01T00:00:00Z",
            nodes,
            List.of("etcd1", "etcd2", "etcd3"),
            List.of("proxy1"),
            0,
            "roundrobin",
            timing,
            new TreeMap<>(),
            new TreeMap<>(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());
    for (UnaryOperator<RunDescription> change : changes) {
      run = change.apply(run);
    }
    return run;
  }

  public EvidenceBuilder run(UnaryOperator<RunDescription> change) {
    changes.add(change);
    return this;
  }

  /** Replaces the default three nodes. */
  public EvidenceBuilder nodes(String... nodes) {
    this.nodes = List.of(nodes);
    return this;
  }

  public EvidenceBuilder add(Event event) {
    events.add(event);
    return this;
  }

  public EvidenceBuilder phase(long atMs, Phase phase) {
    return add(new Event.PhaseStarted(atMs * MS, phase));
  }

  /** {@code node} takes the leader key; an empty string means that the key is free. */
  public EvidenceBuilder leader(long atMs, String node) {
    Optional<String> leader = node.isEmpty() ? Optional.empty() : Optional.of(node);
    return add(new Event.LeaderKeyChanged(atMs * MS, leader, atMs));
  }

  public EvidenceBuilder mark(long atMs, int id, String fault, FaultMark mark, String... targets) {
    return add(
        new Event.FaultMarked(
            atMs * MS,
            id,
            fault,
            List.of(targets),
            mark,
            "by hand",
            mark == FaultMark.FAILED ? "it would not" : ""));
  }

  /**
   * A fault that is requested, applied and observed at {@code fromMs}, and healed at {@code
   * healedMs}.
   */
  public EvidenceBuilder fault(
      long fromMs, long healedMs, int id, String fault, String... targets) {
    mark(fromMs, id, fault, FaultMark.ASKED, targets);
    mark(fromMs, id, fault, FaultMark.APPLIED, targets);
    mark(fromMs, id, fault, FaultMark.SEEN_TO_BITE, targets);
    return mark(healedMs, id, fault, FaultMark.HEALED, targets);
  }

  public EvidenceBuilder sensor(long atMs, Sensor sensor, String target, long everyMs) {
    return add(new Event.SensorStarted(atMs * MS, sensor, target, everyMs * MS));
  }

  public EvidenceBuilder sensorStopped(long atMs, Sensor sensor, String target) {
    return add(new Event.SensorStopped(atMs * MS, sensor, target, "switched off"));
  }

  /** Commit probes every 20 ms in [from, to), each taking 2 ms. */
  public EvidenceBuilder commits(
      String node, long fromMs, long toMs, CommitResult result, int timeline) {
    for (long at = fromMs; at < toMs; at += 20) {
      Optional<Integer> on =
          result == CommitResult.COMMITTED ? Optional.of(timeline) : Optional.empty();
      add(new Event.CommitProbe((at + 2) * MS, at * MS, node, result, on));
    }
    return this;
  }

  /** Server samples every 100 ms in [from, to), with an unchanging WAL position. */
  public EvidenceBuilder server(
      String node, long fromMs, long toMs, String role, int timeline, boolean streaming) {
    return server(node, fromMs, toMs, role, timeline, streaming, "0/3000000");
  }

  /** The same with the given WAL position. */
  public EvidenceBuilder server(
      String node,
      long fromMs,
      long toMs,
      String role,
      int timeline,
      boolean streaming,
      String lsn) {
    for (long at = fromMs; at < toMs; at += 100) {
      add(
          new Event.ServerSample(
              (at + 2) * MS,
              at * MS,
              node,
              Reach.ANSWERED,
              Optional.of(role),
              Optional.of(timeline),
              Optional.of(lsn),
              Optional.of(streaming)));
    }
    return this;
  }

  /** Proxy samples every 100 ms in [from, to): the server is up or down for writes. */
  public EvidenceBuilder routed(String node, long fromMs, long toMs, boolean up) {
    for (long at = fromMs; at < toMs; at += 100) {
      add(new Event.ProxySample(at * MS, "proxy1", Event.PRIMARY, node, up, 0, 0));
    }
    return this;
  }

  /** The agent answers {@code /replica} with {@code status}, every 100 ms in [from, to). */
  public EvidenceBuilder replicaStatus(String node, long fromMs, long toMs, int status) {
    for (long at = fromMs; at < toMs; at += 100) {
      add(
          new Event.AgentSample(
              (at + 2) * MS,
              at * MS,
              node,
              Reach.ANSWERED,
              Optional.of(status == 200 ? 503 : 200),
              Optional.of(status),
              Optional.of("running"),
              Optional.of(
                  (status == 200 ? Role.REPLICA : Role.PRIMARY).name().toLowerCase(Locale.ROOT)),
              Optional.of(1)));
    }
    return this;
  }

  /** Appends of writer {@code w1} through the primary port, {@code everyMs}, in [from, to). */
  public EvidenceBuilder appends(
      String servedBy, long fromMs, long toMs, long everyMs, int timeline) {
    for (long at = fromMs; at < toMs; at += everyMs) {
      operation(
          at,
          2,
          Event.PRIMARY,
          OperationKind.APPEND,
          ClientOutcome.OK,
          "w1",
          at,
          servedBy,
          timeline,
          "s1");
    }
    return this;
  }

  /** Appends that fail with the given outcome. */
  public EvidenceBuilder failing(long fromMs, long toMs, long everyMs, ClientOutcome outcome) {
    for (long at = fromMs; at < toMs; at += everyMs) {
      operation(at, 2, Event.PRIMARY, OperationKind.APPEND, outcome, "w1", at, "", 0, "s1");
    }
    return this;
  }

  /** Reads of the latest number of {@code w1} through the replica port. */
  public EvidenceBuilder reads(String servedBy, long fromMs, long toMs, long everyMs) {
    for (long at = fromMs; at < toMs; at += everyMs) {
      read(at, servedBy, "r-" + servedBy);
    }
    return this;
  }

  /** Successive sessions with one read each, answered by {@code servedBy}. */
  public EvidenceBuilder readSessions(int sessions, String servedBy, long fromMs, long everyMs) {
    for (int i = 0; i < sessions; i++) {
      long at = fromMs + i * everyMs;
      read(at, servedBy, "r-" + servedBy + "-" + at);
    }
    return this;
  }

  private void read(long at, String servedBy, String session) {
    operation(
        at,
        2,
        Event.REPLICAS,
        OperationKind.READ_LATEST,
        ClientOutcome.OK,
        "w1",
        at,
        servedBy,
        1,
        session);
  }

  /** One operation; {@code servedBy} is empty if unknown. */
  public EvidenceBuilder operation(
      long sentMs,
      long lastingMs,
      String path,
      OperationKind kind,
      ClientOutcome outcome,
      String key,
      long value,
      String servedBy,
      int timeline,
      String session) {
    return add(
        new Event.ClientOperation(
            (sentMs + lastingMs) * MS,
            nextOperation++,
            "p-" + session,
            session,
            path,
            kind,
            sentMs * MS,
            sentMs * MS,
            outcome,
            key,
            Optional.of(value),
            Optional.empty(),
            servedBy.isEmpty() ? Optional.empty() : Optional.of(servedBy),
            servedBy.isEmpty() ? Optional.empty() : Optional.of(timeline),
            outcome == ClientOutcome.OK ? Optional.empty() : Optional.of("08006")));
  }

  public EvidenceBuilder session(long atMs, String session, String servedBy) {
    return add(new Event.SessionOpened(atMs * MS, session, Event.PRIMARY, Optional.of(servedBy)));
  }

  public EvidenceBuilder sessionClosed(long atMs, String session) {
    return add(new Event.SessionClosed(atMs * MS, session, Event.PRIMARY, "57P01"));
  }

  public EvidenceBuilder rows(long atMs, String node, String writer, Range... present) {
    return add(
        new Event.FinalRows(atMs * MS, node, writer, Arrays.asList(present), List.of(), true));
  }

  /** The run completed. */
  public EvidenceBuilder ended(long atMs) {
    return add(new Event.RunEnded(atMs * MS, true, "done"));
  }

  public Evidence build() {
    return new Evidence(
        description(), events.stream().sorted(Comparator.comparingLong(Event::atNs)).toList());
  }

  /** Removes the final healing, so that the faults count as healed by the scenario itself. */
  public EvidenceBuilder healedByStep() {
    events.removeIf(
        event -> event instanceof Event.PhaseStarted start && start.phase() == Phase.HEAL);
    return this;
  }

  /** An operation that the cluster refuses at once. */
  public EvidenceBuilder refused(long atMs, int id, String operation, String... targets) {
    mark(atMs, id, operation, FaultMark.ASKED, targets);
    return add(
        new Event.FaultMarked(
            atMs * MS,
            id,
            operation,
            List.of(targets),
            FaultMark.FAILED,
            "REST API",
            "412 no",
            Optional.of(Event.FaultMarked.Reason.REFUSED)));
  }
}
