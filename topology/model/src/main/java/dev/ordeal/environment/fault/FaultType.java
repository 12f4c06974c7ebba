package dev.ordeal.environment.fault;

import dev.ordeal.promises.Capability;
import java.util.List;
import java.util.Optional;

/**
 * The declaration of every fault: its name and description in the scenario language, the word by
 * which later steps refer to its targets, and what ends it. What it acts on is the interface that
 * its class implements, such as {@link Fault.OnNode}.
 */
public enum FaultType {
  POWER_OFF(
      "power-off",
      "A node or store member loses power: it stops answering and closes no connection.",
      "the-powered-off",
      End.START),
  KILL("kill", "Ends a member or process by SIGKILL.", "the-killed", End.START),
  STOP("stop", "Stops a member or process cleanly.", "the-stopped", End.START),
  RESTART("restart", "A clean stop, and a start after `down-for`.", "", End.START, End.ITSELF),
  PAUSE("pause", "Freezes a member or process: it gets no CPU time.", "the-paused", End.RESUME),
  CUT("cut", "Links carry no data.", "the-cut", End.HEAL),
  SLOW("slow", "Data on links arrives later.", "the-slowed", End.HEAL),
  THROTTLE("throttle", "Links have less bandwidth.", "the-throttled", End.HEAL),
  RESET("reset", "Open connections are reset, once.", "", End.ITSELF),
  SLICE("slice", "Data on links arrives in small pieces.", "the-sliced", End.HEAL),
  FILL_DISK("fill-disk", "A node's disk is full.", "the-filled-disk", End.HEAL),
  SLOW_DISK("slow-disk", "Every fsync takes longer.", "the-slowed-disk", End.HEAL),
  SKEW("skew", "A node's wall clock is off.", "the-skewed", End.HEAL),
  PROMOTE_SERVER(
      "promote-server",
      "A replica is promoted by `pg_promote()`, without the agents.",
      "",
      End.AGENTS),
  REVOKE_LEASE("revoke-lease", "The store revokes a node's lease.", "", End.AGENTS),
  DELETE_KEYS(
      "delete-keys",
      "The cluster's keys are deleted from the store, as by `patronictl remove`.",
      "",
      End.AGENTS),
  EXPIRE_CERTIFICATE(
      "expire-certificate", "A member's certificate expires after `in`.", "", End.HEAL),
  ROTATE_CERTIFICATE(
      "rotate-certificate", "A member loads a new key and certificate.", "", End.ITSELF),
  REVOKE_ACCESS(
      "revoke-access",
      "The cluster's store account loses the right to change a key.",
      "",
      End.HEAL),
  WIPE("wipe", "A node or store member is killed and loses its data.", "the-wiped", End.START),
  CUT_ARCHIVE("cut-archive", "A node cannot reach the WAL archive.", "", End.HEAL),
  SLOW_ARCHIVE("slow-archive", "The WAL archive answers a node late.", "", End.HEAL),
  SQL("sql", "Runs statements on a node's server, as the superuser.", "", End.HEAL),
  EXEC("exec", "Runs a shell script in a member's container.", "", End.HEAL),
  DISTURB_CALLS(
      "disturb-calls", "In simulation, calls of a node's agent fail or take long.", "", End.HEAL),
  WRITE_KEY("write-key", "A key of the cluster is written from outside.", "", End.AGENTS),
  STORE_SNAPSHOT(
      "store-snapshot",
      "In simulation, a snapshot of the store is taken or restored.",
      "",
      End.AGENTS),
  HANG_DISK("hang-disk", "Every write to the disk of a node or store member blocks.", "", End.HEAL),
  FAIL_DISK(
      "fail-disk", "The disk of a node or store member answers with I/O errors.", "", End.HEAL),
  LIMIT_CPU("limit-cpu", "A member gets at most this share of one CPU.", "", End.HEAL),
  LIMIT_MEMORY(
      "limit-memory", "The kernel kills a process if a member needs more memory.", "", End.HEAL),
  CUT_DNS("cut-dns", "A node cannot resolve the names of other members.", "", End.HEAL),
  CHANGE_ADDRESS(
      "change-address",
      "A node or store member gets a new address, and the old one falls silent.",
      "",
      End.HEAL),
  CONFIGURE_AGENT(
      "configure-agent", "An agent reloads its local configuration with changes.", "", End.HEAL),
  FOREIGN_RECEIVER(
      "foreign-receiver",
      "A program that is no member streams from a node's server.",
      "",
      End.HEAL),
  DRAIN(
      "drain",
      "The Kubernetes node of a member is cordoned, and its pod is evicted.",
      "",
      End.HEAL),
  CUT_API("cut-api", "A member's pod cannot reach the API server of Kubernetes.", "", End.HEAL),
  STOP_OPERATOR(
      "stop-operator", "The Kubernetes operator of the cluster does not run.", "", End.HEAL);

  /** What ends a fault. */
  public enum End {
    /** The step {@code start}, or {@code heal}. */
    START,
    /** The step {@code resume}, or {@code heal}. */
    RESUME,
    /** The step {@code heal}, which ends every fault. */
    HEAL,
    /** The fault is momentary, or ends after a time. */
    ITSELF,
    /** The agents have to repair what it did. */
    AGENTS
  }

  private final String yamlName;
  private final String about;
  private final String targetsWord;
  private final List<End> ends;

  FaultType(String yamlName, String about, String targetsWord, End... ends) {
    this.yamlName = yamlName;
    this.about = about;
    this.targetsWord = targetsWord;
    this.ends = List.of(ends);
  }

  /** Its name in the scenario language and in the evidence. */
  public String yamlName() {
    return yamlName;
  }

  /** One sentence for the author of a scenario. */
  public String about() {
    return about;
  }

  /** The word for the targets of the latest such fault; empty if there is none. */
  public Optional<String> targetsWord() {
    return targetsWord.isEmpty() ? Optional.empty() : Optional.of(targetsWord);
  }

  /** Whether {@code end} ends it; {@code heal} ends every fault. */
  public boolean endsBy(End end) {
    return end == End.HEAL || ends.contains(end);
  }

  /** Whether it stays in force until a step ends it. */
  public boolean lasts() {
    return !ends.contains(End.ITSELF) && !ends.contains(End.AGENTS);
  }

  /** What an environment has to offer for it. */
  public Capability need() {
    return switch (this) {
      case POWER_OFF, KILL, STOP, RESTART, PAUSE -> Capability.PROCESS_CONTROL;
      case CUT, SLOW, THROTTLE, RESET, SLICE -> Capability.NETWORK_CONTROL;
      case HANG_DISK, FAIL_DISK -> Capability.BLOCK_STORAGE;
      case LIMIT_CPU, LIMIT_MEMORY, CUT_DNS, CONFIGURE_AGENT -> Capability.OWN_CONTAINERS;
      case CHANGE_ADDRESS -> Capability.NAMED_PEERS;
      case FILL_DISK -> Capability.DISK_SPACE;
      case SLOW_DISK, SKEW, WIPE, FOREIGN_RECEIVER -> Capability.INSTRUMENTED_MEMBERS;
      case PROMOTE_SERVER -> Capability.SERVERS;
      case REVOKE_LEASE, DELETE_KEYS, WRITE_KEY -> Capability.STORE_KEYS;
      case EXPIRE_CERTIFICATE, ROTATE_CERTIFICATE -> Capability.SECURITY;
      case REVOKE_ACCESS -> Capability.ACCESS_CONTROL;
      case CUT_ARCHIVE, SLOW_ARCHIVE -> Capability.ARCHIVE;
      case DRAIN, CUT_API, STOP_OPERATOR -> Capability.KUBERNETES;
      case SQL, EXEC -> Capability.REAL_PROGRAMS;
      case DISTURB_CALLS, STORE_SNAPSHOT -> Capability.SIMULATION;
    };
  }
}
