package dev.ordeal.evidence;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * An observation or action during a run, one line of {@code events.jsonl}. Events contain only
 * names and numbers, since evidence outlives the code; their words are for readers, never for code.
 * {@code atNs} is the time since the start of the run in nanoseconds, on one monotonic clock. For a
 * sample {@code sentNs} is the time of the request and {@code atNs} that of the response or
 * timeout.
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, property = "event")
public sealed interface Event {
  /** The version of these records; a reader refuses a newer one. */
  int SCHEMA = 1;

  /** The proxy's port for writes, as a {@code path} or {@code backend}. */
  String PRIMARY = "primary";

  /** The proxy's port for reads, as a {@code path} or {@code backend}. */
  String REPLICAS = "replicas";

  long atNs();

  /** The run entered {@code phase}. */
  record PhaseStarted(long atNs, Phase phase) implements Event {}

  /**
   * A step of the scenario began; {@code index} counts from 0, {@code text} is as in the scenario
   * file.
   *
   * @param verb its key in the scenario language, such as {@code expect}, or {@link #SETTLE};
   *     absent only in the lines of older releases
   */
  record StepStarted(long atNs, int index, String text, Optional<String> verb) implements Event {
    /** The verb of the implicit last step of every scenario. */
    public static final String SETTLE = "settle";

    public StepStarted(long atNs, int index, String text, String verb) {
      this(atNs, index, text, Optional.of(verb));
    }
  }

  /**
   * A step ended. A command in the background that fails later ends a second time.
   *
   * @param words why it was not done; empty if it was
   * @param unknown true if the state that it waited for could not be observed; otherwise absent
   * @param nodes those whose state the words describe; absent if it was done
   */
  record StepEnded(
      long atNs,
      int index,
      boolean done,
      String words,
      Optional<Boolean> unknown,
      Optional<List<String>> nodes)
      implements Event {
    /** A step whose result was observed. */
    public StepEnded(long atNs, int index, boolean done, String words) {
      this(atNs, index, done, words, Optional.empty(), Optional.empty());
    }

    public StepEnded with(String words, Optional<List<String>> nodes) {
      return new StepEnded(atNs, index, done, words, unknown, nodes);
    }

    /** Whether the step was observed to fail. */
    public boolean failed() {
      return !done && !unknown.orElse(false);
    }
  }

  /**
   * A fault, or an operation, reached {@code mark}.
   *
   * @param id unique in the run, the same for all marks of one fault
   * @param fault the YAML name, {@code power-off}
   * @param targets the components it affects: {@code node1}, {@code node1/agent}, {@code
   *     node1/server}, {@code etcd2}, {@code proxy1}, {@code link node1->etcd2:2379}
   * @param means the mechanism used: {@code packet drop}, {@code toxic timeout}, {@code SIGKILL}
   */
  record FaultMarked(
      long atNs,
      int id,
      String fault,
      List<String> targets,
      FaultMark mark,
      String means,
      String words,
      Optional<Reason> reason)
      implements Event {
    /** Why a fault has failed or counts as healed, where verdicts or reports depend on that. */
    public enum Reason {
      /** It found no target, which the scenario allows. */
      SKIPPED,
      /** An agent answered the operation with an HTTP status of failure. */
      REFUSED,
      /** The node's data directory is not on a volume. */
      NO_VOLUME,
      /** The {@code undo} of the command has run. */
      UNDONE,
      /** It left nothing in force. */
      NOTHING_TO_HEAL
    }

    public FaultMarked {
      targets = List.copyOf(targets);
    }

    /** A mark without a {@link Reason}. */
    public FaultMarked(
        long atNs,
        int id,
        String fault,
        List<String> targets,
        FaultMark mark,
        String means,
        String words) {
      this(atNs, id, fault, targets, mark, means, words, Optional.empty());
    }

    public FaultMarked with(String words, Optional<Reason> reason) {
      return new FaultMarked(atNs, id, fault, targets, mark, means, words, reason);
    }

    public boolean has(Reason wanted) {
      return reason.equals(Optional.of(wanted));
    }
  }

  /**
   * The state that a server reported; values are absent if it did not answer.
   *
   * @param streaming whether it receives WAL from another server, beyond the position that it had
   *     already replayed
   */
  record ServerSample(
      long atNs,
      long sentNs,
      String node,
      Reach reach,
      Optional<String> role,
      Optional<Integer> timeline,
      Optional<String> lsn,
      Optional<Boolean> streaming)
      implements Event {}

  /**
   * The result of a test write sent directly to a server; {@code timeline} is that of the commit.
   */
  record CommitProbe(
      long atNs, long sentNs, String node, CommitResult result, Optional<Integer> timeline)
      implements Event {}

  /**
   * The response of the agent's REST API: the status codes of {@code /primary} and {@code
   * /replica}, and state, role and timeline from their bodies.
   */
  record AgentSample(
      long atNs,
      long sentNs,
      String node,
      Reach reach,
      Optional<Integer> primaryStatus,
      Optional<Integer> replicaStatus,
      Optional<String> state,
      Optional<String> role,
      Optional<Integer> timeline)
      implements Event {}

  /**
   * Accompanies an {@link AgentSample} of the same instant whose agent has {@code fast_failover}
   * on.
   *
   * @param obstacle why it is not available; empty if it is
   * @param timeout {@code fast_failover_timeout} in seconds, if the agent reports it
   */
  record FastFailoverSample(
      long atNs, String node, Optional<String> obstacle, Optional<Double> timeout)
      implements Event {}

  /** Accompanies an {@link AgentSample} of the same instant whose agent is in failsafe mode. */
  record FailsafeSample(long atNs, String node) implements Event {}

  /**
   * The leader key in the store became {@code leader}; empty if the key was deleted or expired.
   *
   * @param creatorUnknown true if the key was overwritten before the watch saw it, so that another
   *     node may have held it first; otherwise absent
   */
  record LeaderKeyChanged(
      long atNs, Optional<String> leader, long revision, Optional<Boolean> creatorUnknown)
      implements Event {
    /** A change before which the watch has missed no holder. */
    public LeaderKeyChanged(long atNs, Optional<String> leader, long revision) {
      this(atNs, leader, revision, Optional.empty());
    }
  }

  /** The result of a test write into the store through {@code member}. */
  record StoreProbe(long atNs, long sentNs, String member, Reach reach) implements Event {}

  /**
   * One server's line in the proxy's statistics. {@code backend} is {@code primary} or {@code
   * replicas}.
   */
  record ProxySample(
      long atNs,
      String proxy,
      String backend,
      String node,
      boolean up,
      int sessions,
      long totalSessions)
      implements Event {}

  /** The proxy's runtime socket did not answer. */
  record ProxySilent(long atNs, long sentNs, String proxy, Reach reach) implements Event {}

  /** {@code sensor} began to sample {@code target} every {@code intervalNs}; 0 for a watch. */
  record SensorStarted(long atNs, Sensor sensor, String target, long intervalNs) implements Event {}

  /** {@code sensor} stopped sampling {@code target}: at the end, or because it was switched off. */
  record SensorStopped(long atNs, Sensor sensor, String target, String reason) implements Event {}

  /**
   * A client's operation ended. Latency counts from {@code scheduledNs}, its time on the open-loop
   * schedule, not from {@code sentNs}.
   *
   * @param id unique in the run
   * @param process the client, which has at most one operation at a time; after an indefinite
   *     outcome its name is never reused, as in Jepsen
   * @param session the session used; a long-lived session serves many operations
   * @param path the endpoint used: {@code primary}, {@code replicas}, or a node's name for a direct
   *     connection
   * @param key for APPEND the writer, for registers the register's name, for READ_LATEST the writer
   *     whose latest number was read
   * @param value the number appended, the value written or read; absent if nothing was read
   * @param expected for COMPARE_AND_SET the value that had to be there
   * @param servedBy the node that answered, if known
   * @param error the class of the error, an SQLSTATE or a word that Ordeal defines; empty on
   *     success
   */
  record ClientOperation(
      long atNs,
      long id,
      String process,
      String session,
      String path,
      OperationKind kind,
      long scheduledNs,
      long sentNs,
      ClientOutcome outcome,
      String key,
      Optional<Long> value,
      Optional<Long> expected,
      Optional<String> servedBy,
      Optional<Integer> timeline,
      Optional<String> error)
      implements Event {
    /** The error of an operation that was scheduled while every client was busy. */
    public static final String NOT_SENT = "not-sent";

    /** The error of an operation that was still running when the workload ended. */
    public static final String UNFINISHED = "unfinished";

    /** The error of a compare-and-set that found another value than expected. */
    public static final String MISMATCH = "mismatch";
  }

  /** A long-lived session was opened; {@code servedBy} is its node. */
  record SessionOpened(long atNs, String session, String path, Optional<String> servedBy)
      implements Event {}

  /** A long-lived session ended; {@code reason} is a word or an SQLSTATE. */
  record SessionClosed(long atNs, String session, String path, String reason) implements Event {}

  /**
   * The rows of {@code writer} on {@code node} after all faults were healed: the numbers present,
   * those present more than once, and whether they are in the order of their acknowledgement.
   */
  record FinalRows(
      long atNs, String node, String writer, List<Range> present, List<Long> twice, boolean inOrder)
      implements Event {
    public FinalRows {
      present = List.copyOf(present);
      twice = List.copyOf(twice);
    }
  }

  /**
   * A connection that tests access control or a traffic filter.
   *
   * @param purpose {@link #ACCESS} or {@link #FILTER}
   * @param attempt who tried what: {@code a client without a certificate at the REST API}
   * @param legitimate whether the member is meant to accept it
   * @param words the error; empty if there was none
   * @param beyondLimit the limit of connections for each address, if this one exceeds it
   */
  record ConnectionTest(
      long atNs,
      String purpose,
      String member,
      String attempt,
      boolean legitimate,
      Admission result,
      String words,
      Optional<Integer> beyondLimit)
      implements Event {
    public static final String ACCESS = "access";
    public static final String FILTER = "filter";

    public ConnectionTest with(String words, Optional<Integer> beyondLimit) {
      return new ConnectionTest(
          atNs, purpose, member, attempt, legitimate, result, words, beyondLimit);
    }
  }

  /**
   * The running HAProxy process, as the kernel reports it.
   *
   * @param isRoot whether any of its user IDs is 0
   * @param capabilities the bits of its permitted set
   */
  record ProxyProcess(
      long atNs,
      String proxy,
      boolean isRoot,
      long capabilities,
      boolean noNewPrivileges,
      boolean chroot,
      boolean readOnlyRoot,
      int threads)
      implements Event {}

  /**
   * The counters of a frontend or backend since the proxy started, or was reset for this run.
   *
   * @param counters by their names in HAProxy's statistics, such as {@code qmax}
   */
  record ProxyTotals(long atNs, String proxy, String section, SortedMap<String, Long> counters)
      implements Event {
    public ProxyTotals {
      counters = new TreeMap<>(counters);
    }
  }

  /**
   * Stored data was checked at the end of the run.
   *
   * @param intact empty if the check could not be completed
   * @param words what is damaged, or why that is unknown
   */
  record IntegrityChecked(
      long atNs, Subject subject, String node, Optional<Boolean> intact, String words)
      implements Event {
    public enum Subject {
      RELATIONS,
      REPLICAS,
      ARCHIVE
    }
  }

  /** Whether a member has the virtual address; empty if that could not be read. */
  record AddressSample(long atNs, long sentNs, String member, Optional<Boolean> held)
      implements Event {}

  /** Accompanies a {@link ServerSample} of the same instant whose server has WAL to apply. */
  record RecoverySample(long atNs, String node, Work work) implements Event {
    public enum Work {
      /** It refuses logins until it is consistent. */
      CRASH_RECOVERY,
      /** It is a standby that has received more than it has replayed. */
      REPLAY
    }
  }

  /** Only the simulation records it, for the promise {@code leader-when-possible}. */
  record ElectionSample(long atNs, ElectionFacts facts) implements Event {}

  /** The proxy sees {@code session} come from {@code address}. */
  record ClientAddress(long atNs, String session, String address) implements Event {}

  /**
   * A count of the idle clients: before the load starts, those that have a session; at the end,
   * those that were served after all faults had been healed.
   */
  record IdleClients(long atNs, int clients, int served) implements Event {}

  /**
   * An idle client lost its session. It was served again at {@code atNs}, or the run ended then.
   *
   * @param failedNs when it gave up the session
   * @param logins its attempts to open another one
   * @param error of its last failure, as in {@link ClientOperation}
   */
  record ClientInterrupted(
      long atNs,
      int client,
      long lastServedNs,
      long failedNs,
      boolean servedAgain,
      int logins,
      String error)
      implements Event {}

  /**
   * A call of the user's application ended, or reached its time limit.
   *
   * @param number ascends in the order of the schedule; the application gets it
   * @param error empty on success; {@link #HUNG}, {@link ClientOperation#NOT_SENT}, or the
   *     beginning of the application's error
   */
  record ApplicationCall(long atNs, long number, long scheduledNs, Optional<String> error)
      implements Event {
    /** The error of a call that was still running at its time limit. */
    public static final String HUNG = "hung";
  }

  /**
   * The numbers that the application has stored, read back at the end; and those stored repeatedly.
   */
  record ApplicationRows(long atNs, List<Range> present, List<Long> twice) implements Event {
    public ApplicationRows {
      present = List.copyOf(present);
      twice = List.copyOf(twice);
    }
  }

  /**
   * A command of a step {@code sql} or {@code exec} ended.
   *
   * @param status empty if it was ended from outside, or could not be run
   * @param output its beginning, or why it has no status
   */
  record CommandEnded(
      long atNs,
      long startedNs,
      String member,
      String command,
      Optional<Integer> status,
      String output)
      implements Event {}

  /**
   * The consumer of a logical slot read for the first time, or its result changed.
   *
   * @param error empty if it can read; otherwise as in {@link ClientOperation}
   */
  record ConsumerState(long atNs, String slot, Optional<String> error) implements Event {}

  /**
   * The last read of the consumer of a slot has reached the end of the WAL without an append.
   *
   * @param askedNs when that read began
   */
  record ConsumerIdle(long atNs, String slot, long askedNs) implements Event {}

  /** The numbers of {@code writer} that the consumer of a slot has received during the run. */
  record ChangesReceived(long atNs, String slot, String writer, List<Range> numbers)
      implements Event {
    public ChangesReceived {
      numbers = List.copyOf(numbers);
    }
  }

  /**
   * The consumer of a slot read appends, here in the order of their arrival.
   *
   * @param afterEmptying whether the tables were emptied before them, so that earlier arrivals
   *     belong to another trial
   * @param numbers one for each of {@code writers}
   */
  record ChangesArrived(
      long atNs, String slot, boolean afterEmptying, List<String> writers, List<Long> numbers)
      implements Event {
    public ChangesArrived {
      writers = List.copyOf(writers);
      numbers = List.copyOf(numbers);
    }
  }

  /** A backup of {@code node} was completed; {@code label} is its name in the repository. */
  record BackupTaken(long atNs, long startedNs, String node, String label) implements Event {}

  /** The step {@code restore-point} marked a moment between the two instants. */
  record RestorePointSet(long atNs, long startedNs, String name) implements Event {}

  /**
   * A backup was restored after the run, or that has failed.
   *
   * @param point the name of a restore point; empty for the end of the archive
   * @param failure why no server came up, or what is corrupt in it
   * @param unknown why Ordeal could not make or examine the restore
   * @param archiveFault what is wrong with the archive, which may explain a bad result
   * @param archiveAgeNs for a restore of the archive as it is, if the primary went on to archive
   *     after the workload: for how long it had archived nothing until then
   * @param answer the result of the promise's query
   * @param rows the numbers that the restored server has, by writer
   */
  record RestoreEnded(
      long atNs,
      long startedNs,
      Optional<String> point,
      Optional<String> failure,
      Optional<String> unknown,
      Optional<String> archiveFault,
      Optional<Long> archiveAgeNs,
      Optional<String> answer,
      SortedMap<String, List<Range>> rows)
      implements Event {
    public RestoreEnded {
      rows = new TreeMap<>(rows);
    }
  }

  /**
   * Prometheus was asked for its alerts.
   *
   * @param error empty if it answered
   */
  record AlertsRead(long atNs, Optional<String> error) implements Event {}

  /**
   * An alert was seen in a new state.
   *
   * @param labels those that tell it from other alerts of its rule
   */
  record AlertChanged(long atNs, String name, String labels, State state) implements Event {
    public enum State {
      INACTIVE,
      /** Its expression matches, but not yet for as long as its rule demands. */
      PENDING,
      FIRING
    }
  }

  /**
   * An alerting rule of Prometheus, as it was at the end of the run.
   *
   * @param forSeconds how long its expression must match
   * @param error that of its last evaluation
   * @param absentMetrics those in its expression of which Prometheus has no series
   */
  record AlertRuleRead(
      long atNs, String name, double forSeconds, Optional<String> error, List<String> absentMetrics)
      implements Event {
    public AlertRuleRead {
      absentMetrics = List.copyOf(absentMetrics);
    }
  }

  /**
   * Whether replication is synchronous from now on; empty if that could not be read. Recorded only
   * where steps change the mode and a loss is forbidden by default.
   */
  record ReplicationChanged(long atNs, Optional<Boolean> synchronous) implements Event {}

  /** {@code node} leads at the end of the run, but the watch did not report that in time. */
  record LeaderUnreported(long atNs, String node) implements Event {}

  /**
   * The hypervisor withheld CPU time from the machine between two instants.
   *
   * @param stolenNs summed over all CPUs, as is {@code busyNs}
   */
  record CpuStolen(long atNs, long fromNs, long toNs, long stolenNs, long busyNs)
      implements Event {}

  /**
   * The use of the machine's CPUs since the environment became steady, summed over all of them.
   *
   * @param spareNs idle time, and that of processes with a lowered priority
   */
  record CpuLoad(long atNs, long busyNs, long spareNs) implements Event {}

  /**
   * A remark for readers of the evidence.
   *
   * @param fact what the words state, if code depends on it
   */
  record Note(long atNs, String words, Optional<NotedFact> fact) implements Event {
    public Note(long atNs, String words) {
      this(atNs, words, Optional.empty());
    }

    public Note(long atNs, NotedFact fact) {
      this(atNs, fact.words(), Optional.of(fact));
    }

    public boolean states(Class<? extends NotedFact> kind) {
      return fact.filter(kind::isInstance).isPresent();
    }
  }

  /**
   * The API server of Kubernetes reported a change. The time is that of its arrival.
   *
   * @param object the name of the pod, Service or cluster
   * @param nodes for a leader, the member that is named; for endpoints, the ready ones; for a pod,
   *     itself if it is ready; for its deletion, itself if that has been requested
   */
  record KubernetesChange(long atNs, Aspect aspect, String object, List<String> nodes, String words)
      implements Event {
    public enum Aspect {
      /** An event, as {@code kubectl events} shows it. */
      EVENT,
      /** The address, readiness or role label of a pod. */
      POD,
      /** Whether a pod is being deleted. */
      DELETION,
      /** The member that the operator or Patroni wants to be the primary. */
      LEADER,
      /** The members behind the Service for writes. */
      ENDPOINTS
    }

    public KubernetesChange {
      nodes = List.copyOf(nodes);
    }
  }

  /** The run ended. {@code completed} is false if it was aborted; {@code reason} says why. */
  record RunEnded(long atNs, boolean completed, String reason) implements Event {}
}
