package dev.ordeal.language;

import dev.ordeal.analysis.Degradation;
import dev.ordeal.checks.AcknowledgedWritesLost;
import dev.ordeal.checks.ApplicationWrites;
import dev.ordeal.checks.Availability;
import dev.ordeal.checks.Check;
import dev.ordeal.checks.ClientsServedAgain;
import dev.ordeal.checks.EveryNodeStreamsAgain;
import dev.ordeal.checks.FalseFailovers;
import dev.ordeal.checks.LeaderChanges;
import dev.ordeal.checks.LeadersAtOnce;
import dev.ordeal.checks.OldSessionsClosed;
import dev.ordeal.checks.ProxyIsolated;
import dev.ordeal.checks.ReadsBalanced;
import dev.ordeal.checks.ReadsDistributed;
import dev.ordeal.checks.ReadsMisrouted;
import dev.ordeal.checks.ReadsStale;
import dev.ordeal.checks.RegistersLinearizable;
import dev.ordeal.checks.ReplicaReadsNeverGoBack;
import dev.ordeal.checks.ServiceRestored;
import dev.ordeal.checks.TimelinesLost;
import dev.ordeal.checks.TrafficFiltered;
import dev.ordeal.checks.UnauthorizedClientsRefused;
import dev.ordeal.checks.WritesMisrouted;
import dev.ordeal.checks.WritesOut;
import dev.ordeal.checks.WritesRefused;
import dev.ordeal.yaml.Field;
import dev.ordeal.yaml.Form;
import dev.ordeal.yaml.Scalars;
import dev.ordeal.yaml.Values;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongFunction;

/** The names of promises and the check for each. */
final class PromiseSyntax {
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
  private static final Field<RegistersLinearizable.UnacknowledgedReads> UNACKNOWLEDGED_READS =
      Field.optional(
          "unacknowledged-reads",
          Scalars.oneOf(
              "a treatment of such reads", RegistersLinearizable.UnacknowledgedReads.class),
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

  static final List<Field<Check>> ALL =
      List.of(
          promise(
              "writes-out",
              values ->
                  new WritesOut(
                      values.need(AT_MOST_TIME), values.get(AFTER_LEADING, Duration.ZERO)),
              "The longest time without an acknowledged write after a fault: the failover time.",
              AT_MOST_TIME,
              AFTER_LEADING),
          promise(
              "leaders-at-once",
              values -> new LeadersAtOnce(values.need(LEADERS)),
              "How many nodes commit writes at the same time.",
              LEADERS),
          faults(
              "writes-misrouted",
              WritesMisrouted::new,
              "Acknowledged writes that a node without the leader key served."),
          faults(
              "reads-misrouted",
              ReadsMisrouted::new,
              "Reads that a node served while it was not a healthy replica."),
          promise(
              "reads-balanced",
              values -> new ReadsBalanced(values.need(FRACTION)),
              "How evenly connections are distributed over the replicas before the first fault; at"
                  + " least 50 are needed.",
              FRACTION),
          promise(
              "old-sessions-closed",
              values -> new OldSessionsClosed(values.need(WITHIN)),
              "How soon sessions to a former leader are closed.",
              WITHIN),
          Field.optional(
              "acknowledged-writes-lost",
              NumberBounds.any(
                  "acknowledged-writes-lost",
                  (least, most, _) -> new AcknowledgedWritesLost(least, most)),
              "Acknowledged writes that are missing at the end."),
          Field.optional(
              "timelines-lost",
              NumberBounds.faults(
                  "timelines-lost",
                  (_, most, values) -> new TimelinesLost(most, values.get(LASTING, Duration.ZERO)),
                  LASTING),
              "Timelines whose acknowledged writes are all missing at the end."),
          promise(
              "registers-linearizable",
              values ->
                  new RegistersLinearizable(
                      values.get(LIMIT, Duration.ofSeconds(30)),
                      values.get(
                          UNACKNOWLEDGED_READS, RegistersLinearizable.UnacknowledgedReads.JUDGED)),
              "Operations on registers are linearizable: they behave as if there were one copy.",
              LIMIT,
              UNACKNOWLEDGED_READS),
          promise(
              "replica-reads-never-go-back",
              _ -> new ReplicaReadsNeverGoBack(),
              "Within a session, no read returns an older row than an earlier one."),
          promise(
              "availability",
              values -> new Availability(values.need(AT_LEAST_SHARE)),
              "The percentage of operations that were served.",
              AT_LEAST_SHARE),
          faults(
              "false-failovers",
              FalseFailovers::new,
              "Leader changes that no fault or operation explains."),
          Field.optional(
              "leader-changes",
              NumberBounds.any(
                  "leader-changes", (least, most, _) -> new LeaderChanges(least, most)),
              "All leader changes."),
          promise(
              "every-node-streams-again",
              values -> new EveryNodeStreamsAgain(values.need(WITHIN)),
              "How soon after healing all replicas stream from the leader.",
              WITHIN),
          promise(
              "reads-distributed",
              values -> new ReadsDistributed(values.need(BY)),
              "New connections reach the replicas as the algorithm requires, also while they fail"
                  + " and return.",
              BY),
          promise(
              "clients-served-again",
              values -> new ClientsServedAgain(values.need(WITHIN)),
              "How soon after a fault every idle client has a working session again.",
              WITHIN),
          promise(
              "unauthorized-clients-refused",
              _ -> new UnauthorizedClientsRefused(),
              "Members refuse clients without TLS or a certificate, and another cluster's"
                  + " account."),
          promise(
              "traffic-filtered",
              values -> new TrafficFiltered(values.get(CONNECTIONS_PER_CLIENT)),
              "The proxy passes PostgreSQL's protocol and refuses others.",
              CONNECTIONS_PER_CLIENT),
          promise(
              "proxy-isolated",
              _ -> new ProxyIsolated(),
              "The proxy runs in a chroot on a read-only root, without privileges."),
          promise(
              "service-restored",
              values ->
                  new ServiceRestored(
                      values.need(WITHIN), values.get(SHARE, Degradation.USUAL_SHARE)),
              "How soon after a fault nearly all operations succeed again, and go on succeeding.",
              WITHIN,
              SHARE),
          promise(
              "reads-stale",
              values -> new ReadsStale(values.need(AT_MOST_TIME)),
              "The age of the oldest write that a read from a replica lacks.",
              AT_MOST_TIME),
          faults("writes-refused", WritesRefused::new, "Writes that reached a read-only server."),
          applicationWrites(
              ApplicationWrites.Kind.LOST,
              "Successful calls of the application whose numbers are missing at the end."),
          applicationWrites(
              ApplicationWrites.Kind.DUPLICATED,
              "Calls of the application whose numbers are stored more than once."));

  static final Form FORM = new Form("`promises`", List.copyOf(ALL));

  private PromiseSyntax() {}

  static List<String> names() {
    return ALL.stream().map(Field::name).toList();
  }

  private static Field<Check> applicationWrites(ApplicationWrites.Kind kind, String about) {
    return Field.optional(
        kind.promise(),
        NumberBounds.any(
            kind.promise(), (least, most, _) -> new ApplicationWrites(kind, least, most)),
        about);
  }

  private static Field<Check> faults(String name, LongFunction<Check> check, String about) {
    return Field.optional(
        name, NumberBounds.faults(name, (_, most, _) -> check.apply(most)), about);
  }

  private static Field<Check> promise(
      String name, Function<Values, Check> check, String about, Field<?>... fields) {
    return Field.optional(name, Form.of("`" + name + "`", fields).map(check), about);
  }
}
