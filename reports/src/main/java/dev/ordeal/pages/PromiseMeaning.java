package dev.ordeal.pages;

/** Explains the promises to readers who have only the page. */
public final class PromiseMeaning {
  private PromiseMeaning() {}

  /** What is measured for the promise; blank for one that is not known here. */
  public static String of(String promise) {
    return switch (promise) {
      case "writes-out" -> "the longest time without a successful write, after the first fault";
      case "leaders-at-once" -> "how many nodes accepted writes at the same instant";
      case "writes-misrouted" -> "successful writes on a node that was not the leader";
      case "reads-misrouted" -> "reads served by a node that was not a healthy replica";
      case "reads-balanced" -> "how evenly connections were distributed across the replicas";
      case "old-sessions-closed" ->
          "time until a former leader had closed the sessions of its clients";
      case "acknowledged-writes-lost" ->
          "writes that were acknowledged to a client and are missing afterwards";
      case "timelines-lost" -> "PostgreSQL timelines whose writes are missing from all later ones";
      case "registers-linearizable" -> "whether all nodes together behaved like one database";
      case "replica-reads-never-go-back" ->
          "reads that were older than an earlier one in the same session";
      case "availability" -> "the share of all operations that succeeded";
      case "false-failovers" -> "leader changes that no fault explains";
      case "leader-changes" -> "all changes of leader";
      case "every-node-streams-again" ->
          "time from healing the last fault until all replicas streamed from the leader";
      case "reads-distributed" ->
          "whether new connections reached the replicas as the algorithm requires";
      case "clients-served-again" ->
          "time from a fault until each idle client had a working session again";
      case "unauthorized-clients-refused" ->
          "test connections without TLS, without a certificate, and with another cluster's account";
      case "traffic-filtered" ->
          "test connections that the proxy must refuse, and others that it must pass";
      case "proxy-isolated" -> "the privileges and the file system of the running proxy";
      case "service-restored" ->
          "time from a fault until nearly all operations succeeded again, and went on succeeding";
      case "reads-stale" -> "the age of the oldest write that a read from a replica lacked";
      case "writes-refused" -> "writes that reached a read-only server";
      case "application-writes-lost" ->
          "successful calls of the application whose rows are missing afterwards";
      case "application-writes-duplicated" ->
          "calls of the application whose rows are there more than once";
      case "story" -> "whether every step completed and the environment recovered afterwards";
      default -> "";
    };
  }

  /** What happened if the promise was broken, as a clause; blank for one that is not known here. */
  public static String broken(String promise) {
    return switch (promise) {
      case "writes-out" -> "clients could not write for too long";
      case "leaders-at-once" -> "two nodes accepted writes at once";
      case "writes-misrouted" -> "writes went to a node that was not the leader";
      case "reads-misrouted" -> "reads went to a node that was not a healthy replica";
      case "reads-balanced" -> "some replicas got far more connections than others";
      case "old-sessions-closed" -> "a former leader kept sessions of its clients open";
      case "acknowledged-writes-lost" -> "writes that were acknowledged to a client are missing";
      case "timelines-lost" -> "all writes of a PostgreSQL timeline are missing";
      case "registers-linearizable" -> "the nodes together did not behave like one database";
      case "replica-reads-never-go-back" -> "a session read older data than before";
      case "availability" -> "too many operations failed";
      case "false-failovers" -> "the leader changed although no fault explains it";
      case "leader-changes" -> "the leader changed too often or too rarely";
      case "every-node-streams-again" -> "a replica did not resume streaming in time";
      case "reads-distributed" -> "the proxy did not follow the balancing algorithm";
      case "clients-served-again" -> "idle clients had no working session for too long";
      case "unauthorized-clients-refused" -> "a member served an unauthorized client";
      case "traffic-filtered" -> "the proxy passed or refused the wrong connections";
      case "proxy-isolated" -> "the proxy was not isolated";
      case "service-restored" -> "operations kept failing for too long";
      case "reads-stale" -> "a replica served old data";
      case "writes-refused" -> "writes went to a read-only server";
      case "application-writes-lost" -> "writes that the application had confirmed are missing";
      case "application-writes-duplicated" -> "the application stored writes more than once";
      case "story" -> "a step failed or the environment did not recover";
      default -> "";
    };
  }
}
