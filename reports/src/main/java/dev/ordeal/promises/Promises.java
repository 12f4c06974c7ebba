package dev.ordeal.promises;

import dev.ordeal.analysis.Degradation;
import dev.ordeal.checks.AcknowledgedWritesLost;
import dev.ordeal.checks.AddressShared;
import dev.ordeal.checks.AlertsResolve;
import dev.ordeal.checks.ApplicationWrites;
import dev.ordeal.checks.ApplicationWrites.Kind;
import dev.ordeal.checks.Availability;
import dev.ordeal.checks.ChangesSkipped;
import dev.ordeal.checks.Check;
import dev.ordeal.checks.ClientsServedAgain;
import dev.ordeal.checks.EveryNodeStreamsAgain;
import dev.ordeal.checks.FalseAlerts;
import dev.ordeal.checks.FalseFailovers;
import dev.ordeal.checks.Figure;
import dev.ordeal.checks.Integrity;
import dev.ordeal.checks.LeaderChanges;
import dev.ordeal.checks.LeaderWhenPossible;
import dev.ordeal.checks.LeadersAtOnce;
import dev.ordeal.checks.OldSessionsClosed;
import dev.ordeal.checks.ProxyIsolated;
import dev.ordeal.checks.ReadsBalanced;
import dev.ordeal.checks.ReadsDistributed;
import dev.ordeal.checks.ReadsMisrouted;
import dev.ordeal.checks.ReadsStale;
import dev.ordeal.checks.RegistersLinearizable;
import dev.ordeal.checks.RegistersLinearizable.UnacknowledgedReads;
import dev.ordeal.checks.ReplicaReadsNeverGoBack;
import dev.ordeal.checks.RequestsFailed;
import dev.ordeal.checks.ServiceRestored;
import dev.ordeal.checks.TimelinesLost;
import dev.ordeal.checks.TotalDowntime;
import dev.ordeal.checks.TrafficFiltered;
import dev.ordeal.checks.UnauthorizedClientsRefused;
import dev.ordeal.checks.Verdict;
import dev.ordeal.checks.WritesMisrouted;
import dev.ordeal.checks.WritesOut;
import dev.ordeal.checks.WritesRefused;
import dev.ordeal.evidence.Event.IntegrityChecked.Subject;
import dev.ordeal.promises.PromiseType.Breach;
import dev.ordeal.promises.PromiseType.Topic;
import dev.ordeal.yaml.Field;
import dev.ordeal.yaml.Form;
import dev.ordeal.yaml.Scalars;
import dev.ordeal.yaml.Shape;
import dev.ordeal.yaml.Values;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongFunction;

/** Declares every promise. A new one needs its check, and an entry here. */
public final class Promises {
  private static final Field<Duration> AT_MOST_TIME =
      Field.required("at-most", Scalars.DURATION, "The maximum time.");
  private static final Field<Duration> WITHIN =
      Field.required("within", Scalars.DURATION, "The maximum time.");
  private static final Field<Integer> LEADERS =
      Field.required("at-most", Scalars.count(1, 99), "The maximum number.");
  private static final Field<Duration> AFTER_LEADING =
      Field.optional(
          "after-leading",
          Scalars.DURATION,
          "Ignores outages in which a node failed before it had been the leader for this long.");
  private static final Field<Duration> LASTING =
      Field.optional(
          "lasting",
          Scalars.DURATION,
          "Counts only timelines that accepted writes for at least this long.");
  private static final Field<Duration> LIMIT =
      Field.optional("limit", Scalars.DURATION, "The time limit of the linearizability check.");
  private static final Field<UnacknowledgedReads> UNACKNOWLEDGED_READS =
      Field.optional(
          "unacknowledged-reads",
          Scalars.oneOf("a treatment of such reads", UnacknowledgedReads.class),
          "Whether reads of writes that were never acknowledged are judged.");
  private static final Field<Double> FRACTION =
      Field.required("within", Scalars.PERCENT, "The largest deviation from equal shares.");
  private static final Field<Double> AT_LEAST_SHARE =
      Field.required("at-least", Scalars.PERCENT, "The minimum percentage.");
  private static final Field<ReadsDistributed.Algorithm> BY =
      Field.required(
          "by",
          Scalars.oneOf("a balance algorithm", ReadsDistributed.Algorithm.class),
          "The algorithm.");
  private static final Field<Integer> CONNECTIONS_PER_CLIENT =
      Field.optional(
          "connections-per-client",
          Scalars.count(1, 100),
          "Also tests that one address gets this many connections, and no more.");

  private static final Field<Double> SHARE =
      Field.optional(
          "share",
          Scalars.PERCENT.that(share -> share > 0, "the share must be above 0%", ""),
          "The percentage of operations that must succeed.");

  public static final List<PromiseType> ALL =
      List.of(
          new PromiseType(
              "writes-out",
              "the longest time without a successful write, after the first fault",
              new Breach(Topic.LATE, "clients could not write for too long"),
              needs("writes", Capability.WRITE_ROUTE),
              form(Promises::writesOut, AT_MOST_TIME, AFTER_LEADING)),
          new PromiseType(
              "leaders-at-once",
              "how many nodes accepted writes at the same instant",
              new Breach(Topic.SPLIT_BRAIN, "two nodes accepted writes at once"),
              needs("", Capability.SERVERS),
              one(LEADERS, LeadersAtOnce::new)),
          new PromiseType(
              LeaderWhenPossible.PROMISE,
              "the longest time without a primary while the running nodes could have elected one",
              new Breach(Topic.LATE, "no leader was elected although one was possible"),
              needs("writes", Capability.SIMULATION, Capability.STORAGE),
              one(WITHIN, LeaderWhenPossible::new)),
          new PromiseType(
              "writes-misrouted",
              "successful writes on a node that was not the leader",
              new Breach(Topic.MISROUTED, "writes went to a node that was not the leader")
                  .damagingData(),
              needs("writes", Capability.WRITE_ROUTE),
              faults(WritesMisrouted::new)),
          new PromiseType(
              "reads-misrouted",
              "reads served by a node that was not a healthy replica",
              new Breach(Topic.MISROUTED, "reads went to a node that was not a healthy replica"),
              needs("reads", Capability.READ_PORT, Capability.ROUTED_READS, Capability.READ_ROUTE),
              faults(most -> new ReadsMisrouted(most, false))),
          new PromiseType(
                  "reads-balanced",
                  "how evenly connections were distributed across the replicas",
                  new Breach(Topic.MISROUTED, "some replicas got far more connections than others"),
                  needs(
                      "reads",
                      Capability.READ_PORT,
                      Capability.BALANCED_READS,
                      Capability.READ_ROUTE,
                      Capability.READ_SHARES),
                  one(FRACTION, ReadsBalanced::new))
              .comparing(),
          new PromiseType(
                  "old-sessions-closed",
                  "time until a former leader had closed the sessions of its clients",
                  new Breach(Topic.LATE, "a former leader kept sessions of its clients open"),
                  needs("long-sessions", Capability.WRITE_ROUTE),
                  one(WITHIN, OldSessionsClosed::new))
              .comparing("slowest closing"),
          new PromiseType(
                  "acknowledged-writes-lost",
                  "writes that were acknowledged to a client and are missing afterwards",
                  new Breach(
                      Topic.LOST_WRITE, "writes that were acknowledged to a client are missing"),
                  needs("writes", Capability.STORAGE),
                  count((least, most, _) -> new AcknowledgedWritesLost(least, most)))
              .comparing("writes lost"),
          new PromiseType(
              "timelines-lost",
              "PostgreSQL timelines whose writes are missing from all later ones",
              new Breach(Topic.LOST_WRITE, "all writes of a PostgreSQL timeline are missing"),
              needs("", Capability.STORAGE),
              name ->
                  NumberBounds.faults(
                      name,
                      (_, most, v) -> new TimelinesLost(most, v.get(LASTING, Duration.ZERO)),
                      LASTING)),
          new PromiseType(
                  "registers-linearizable",
                  "whether all nodes together behaved like one database",
                  new Breach(
                          Topic.INCONSISTENT_READ,
                          "the nodes together did not behave like one database")
                      .damagingData(),
                  needs("registers", Capability.STORAGE, Capability.WRITE_ROUTE),
                  form(Promises::linearizable, LIMIT, UNACKNOWLEDGED_READS))
              .comparing(),
          new PromiseType(
              "replica-reads-never-go-back",
              "reads that were older than an earlier one in the same session",
              new Breach(Topic.INCONSISTENT_READ, "a session read older data than before"),
              needs("reads", Capability.READ_PORT, Capability.SERVERS),
              form(_ -> new ReplicaReadsNeverGoBack())),
          new PromiseType(
              "availability",
              "the share of all operations that succeeded",
              new Breach(Topic.LATE, "too many operations failed"),
              needs("writes", Capability.WRITE_ROUTE, Capability.READ_ROUTE),
              one(AT_LEAST_SHARE, Availability::new)),
          new PromiseType(
              "false-failovers",
              "leader changes that no fault explains",
              new Breach(Topic.FALSE_FAILOVER, "the leader changed although no fault explains it"),
              needs("", Capability.SERVERS),
              faults(FalseFailovers::new)),
          new PromiseType(
              "leader-changes",
              "all changes of leader",
              new Breach(Topic.FALSE_FAILOVER, "the leader changed too often or too rarely"),
              needs("", Capability.SERVERS),
              count((least, most, _) -> new LeaderChanges(least, most))),
          new PromiseType(
              "every-node-streams-again",
              "time from healing the last fault until all replicas streamed from the leader",
              new Breach(Topic.LATE, "a replica did not resume streaming in time"),
              needs("", Capability.SERVERS),
              one(WITHIN, EveryNodeStreamsAgain::new)),
          new PromiseType(
                  "reads-distributed",
                  "whether new connections reached the replicas as the algorithm requires",
                  new Breach(Topic.MISROUTED, "the proxy did not follow the balancing algorithm"),
                  needs(
                      "reads",
                      Capability.READ_PORT,
                      Capability.PROXY,
                      Capability.READ_ROUTE,
                      Capability.READ_SHARES),
                  one(BY, ReadsDistributed::new))
              .comparing(),
          new PromiseType(
                  "clients-served-again",
                  "time from a fault until each idle client had a working session again",
                  new Breach(Topic.LATE, "idle clients had no working session for too long"),
                  needs("idle-clients", Capability.REAL_PROGRAMS, Capability.WRITE_ROUTE),
                  one(WITHIN, ClientsServedAgain::new))
              .comparing("last served again", "longest wait so far"),
          new PromiseType(
                  "unauthorized-clients-refused",
                  "test connections without TLS, without a certificate, and with another cluster's"
                      + " account",
                  new Breach(Topic.UNPROTECTED, "a member served an unauthorized client"),
                  needs("", Capability.SECURITY),
                  form(_ -> new UnauthorizedClientsRefused()))
              .comparing(),
          new PromiseType(
                  "traffic-filtered",
                  "test connections that the proxy must refuse, and others that it must pass",
                  new Breach(
                      Topic.UNPROTECTED, "the proxy passed or refused the wrong connections"),
                  needs("", Capability.OWN_PROXY),
                  form(
                      v -> new TrafficFiltered(v.get(CONNECTIONS_PER_CLIENT)),
                      CONNECTIONS_PER_CLIENT))
              .comparing(),
          new PromiseType(
              "proxy-isolated",
              "the privileges and the file system of the running proxy",
              new Breach(Topic.UNPROTECTED, "the proxy was not isolated"),
              needs("", Capability.OWN_PROXY),
              form(_ -> new ProxyIsolated())),
          new PromiseType(
              "service-restored",
              "time from a fault until nearly all operations succeeded again, and went on"
                  + " succeeding",
              new Breach(Topic.LATE, "operations kept failing for too long"),
              needs(
                  "writes or reads or application", Capability.WRITE_ROUTE, Capability.READ_ROUTE),
              form(Promises::serviceRestored, WITHIN, SHARE)),
          new PromiseType(
              "reads-stale",
              "the age of the oldest write that a read from a replica lacked",
              new Breach(Topic.INCONSISTENT_READ, "a replica served old data"),
              needs("writes and reads", Capability.READ_PORT, Capability.READ_ROUTE),
              one(AT_MOST_TIME, ReadsStale::new)),
          new PromiseType(
              "writes-refused",
              "writes that reached a read-only server",
              new Breach(Topic.MISROUTED, "writes went to a read-only server"),
              needs("writes", Capability.WRITE_ROUTE),
              faults(WritesRefused::new)),
          new PromiseType(
              "application-writes-lost",
              "successful calls of the application whose rows are missing afterwards",
              new Breach(Topic.LOST_WRITE, "writes that the application had confirmed are missing"),
              needs("application", Capability.REAL_PROGRAMS, Capability.STORAGE),
              count((least, most, _) -> new ApplicationWrites(Kind.LOST, least, most))),
          new PromiseType(
              "application-writes-duplicated",
              "calls of the application whose rows are there more than once",
              new Breach(Topic.LOST_WRITE, "the application stored writes more than once"),
              needs("application", Capability.REAL_PROGRAMS),
              count((least, most, _) -> new ApplicationWrites(Kind.DUPLICATED, least, most))),
          new PromiseType(
              "data-intact",
              "what pg_amcheck finds in the tables and indexes of every node",
              new Breach(Topic.LOST_WRITE, "a table or index is corrupt"),
              needs("", Capability.REAL_PROGRAMS, Capability.STORAGE),
              form(_ -> new Integrity(Subject.RELATIONS))),
          new PromiseType(
              "replicas-identical",
              "whether every replica has the same rows as the primary in the end",
              new Breach(Topic.INCONSISTENT_READ, "a replica has other rows than the primary"),
              needs("", Capability.REAL_PROGRAMS, Capability.REPLICA, Capability.STORAGE),
              form(_ -> new Integrity(Subject.REPLICAS))),
          new PromiseType(
              "archive-complete",
              "whether the archive has all WAL that leads to the final primary",
              new Breach(Topic.LOST_WRITE, "the WAL archive has a gap"),
              needs("", Capability.ARCHIVE, Capability.STORAGE),
              form(_ -> new Integrity(Subject.ARCHIVE))),
          new PromiseType(
              "address-shared",
              "the longest time in which two members had the virtual address",
              new Breach(Topic.MISROUTED, "two members had the virtual address for too long"),
              needs("", Capability.VIRTUAL_ADDRESS),
              one(AT_MOST_TIME, AddressShared::new)),
          new PromiseType(
              "changes-skipped",
              "acknowledged writes that the consumer of a logical slot passed without receiving"
                  + " them",
              new Breach(Topic.LOST_WRITE, "the consumer of a logical slot missed changes"),
              needs("writes and consumer", Capability.STORAGE, Capability.MANAGED_SETTINGS),
              faults(ChangesSkipped::new)),
          new PromiseType(
                  "backup-restores",
                  "whether a restore from the backup and the archive has the acknowledged writes",
                  new Breach(Topic.LOST_WRITE, "the backup could not be restored as promised"),
                  needs("writes", Capability.RESTORE),
                  PromiseForms::backupRestores)
              .comparing(),
          new PromiseType(
                  "changes-delivered",
                  "whether every surviving write reached the consumer of a logical slot, in order",
                  new Breach(
                      Topic.LOST_WRITE,
                      "the consumer of a logical slot did not get the changes as promised"),
                  needs("writes and consumer", Capability.STORAGE, Capability.MANAGED_SETTINGS),
                  PromiseForms::changesDelivered)
              .comparing(),
          new PromiseType(
              "requests-failed",
              "requests of clients that ended with an error",
              new Breach(Topic.LATE, "requests of clients failed"),
              needs(
                  "writes or reads or application", Capability.WRITE_ROUTE, Capability.READ_ROUTE),
              faults(RequestsFailed::new)),
          new PromiseType(
              "longest-pause",
              "the longest time for which a write had to wait",
              new Breach(Topic.LATE, "a write had to wait for too long"),
              needs("writes", Capability.WRITE_ROUTE),
              PromiseForms::longestPause),
          new PromiseType(
              "total-downtime",
              "the sum of all times without a successful write",
              new Breach(Topic.LATE, "the outages add up to too much time"),
              needs("writes", Capability.WRITE_ROUTE),
              one(AT_MOST_TIME, TotalDowntime::new)),
          new PromiseType(
              "alert-fires",
              "time from the first fault until an alert fired",
              new Breach(Topic.LATE, "an alert did not fire in time"),
              needs("", Capability.ALERTS),
              PromiseForms::alertFires),
          new PromiseType(
              "alerts-resolve",
              "time from healing the last fault until no alert fired",
              new Breach(Topic.LATE, "an alert kept firing"),
              needs("", Capability.ALERTS),
              one(WITHIN, AlertsResolve::new)),
          new PromiseType(
              "false-alerts",
              "alerts that fired before any fault",
              new Breach(Topic.FALSE_FAILOVER, "an alert fired without a fault"),
              needs("", Capability.ALERTS),
              faults(FalseAlerts::new)));

  private static final List<String> DAMAGING_DATA =
      ALL.stream()
          .filter(type -> type.breach().damagesData())
          .sorted(Comparator.comparing(type -> type.breach().topic()))
          .map(PromiseType::name)
          .toList();

  private Promises() {}

  public static List<String> names() {
    return ALL.stream().map(PromiseType::name).toList();
  }

  /** Empty for the verdict on the steps, and for a user's own check. */
  public static Optional<PromiseType> named(String name) {
    return ALL.stream().filter(type -> type.name().equals(name)).findFirst();
  }

  /** What is measured; blank for a user's own check. */
  public static String meaning(String name) {
    return name.equals("story")
        ? "whether every step completed and the environment recovered afterwards"
        : named(name).map(PromiseType::meaning).orElse("");
  }

  /** What happened if it was broken, as a clause; blank for a user's own check. */
  public static String broken(String name) {
    return name.equals("story")
        ? "a step failed or the environment did not recover"
        : named(name).map(type -> type.breach().clause()).orElse("");
  }

  /**
   * Orders verdicts of the same outcome: first those on damage to data, by topic and then as
   * declared here. The others keep their order.
   */
  public static Comparator<Verdict> worstFirst() {
    return Comparator.comparingInt(verdict -> {
      int rank = DAMAGING_DATA.indexOf(verdict.promise());
      return rank < 0 ? DAMAGING_DATA.size() : rank;
    });
  }

  /** The figure that was compared with the bound; empty if it is unknown, or no single one was. */
  public static Optional<Figure> comparedFigure(Verdict verdict) {
    return verdict.figures().stream()
        .filter(named(verdict.promise()).map(PromiseType::isCompared).orElse(_ -> true))
        .findFirst()
        .filter(Figure::hasValue);
  }

  private static Check writesOut(Values values) {
    return new WritesOut(values.need(AT_MOST_TIME), values.get(AFTER_LEADING, Duration.ZERO));
  }

  private static Check serviceRestored(Values values) {
    return new ServiceRestored(values.need(WITHIN), values.get(SHARE, Degradation.USUAL_SHARE));
  }

  private static Check linearizable(Values values) {
    return new RegistersLinearizable(
        values.get(LIMIT, Duration.ofSeconds(30)),
        values.get(UNACKNOWLEDGED_READS, UnacknowledgedReads.JUDGED));
  }

  private static PromiseType.Prerequisites needs(String workload, Capability... capabilities) {
    return new PromiseType.Prerequisites(workload, List.of(capabilities));
  }

  private static Function<String, Shape<Check>> count(NumberBounds.CheckFactory<Check> check) {
    return name -> NumberBounds.any(name, check);
  }

  private static Function<String, Shape<Check>> faults(LongFunction<Check> check) {
    return name -> NumberBounds.faults(name, (_, most, _) -> check.apply(most));
  }

  private static <T> Function<String, Shape<Check>> one(Field<T> key, Function<T, Check> check) {
    return form(values -> check.apply(values.need(key)), key);
  }

  private static Function<String, Shape<Check>> form(
      Function<Values, Check> check, Field<?>... keys) {
    return name -> Form.of("`" + name + "`", keys).map(check);
  }
}
