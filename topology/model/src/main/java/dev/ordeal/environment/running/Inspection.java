package dev.ordeal.environment.running;

import dev.ordeal.evidence.Event;
import java.util.Optional;

/** A test or a reading of a running environment, beyond what the sensors sample. */
public sealed interface Inspection {
  /** Connects to every member as unauthorized and as authorized clients. */
  record AccessControl() implements Inspection {}

  /** Sends every proxy connections that it must refuse, and others that it must pass. */
  record Filters(Optional<Integer> connectionsPerClient) implements Inspection {}

  /** Reads the privileges of every proxy's process. */
  record ProxyProcesses() implements Inspection {}

  /** Reads the counters of every proxy. */
  record ProxyCounters() implements Inspection {}

  /** Reads all stored data of a settled cluster. */
  record Integrity(Event.IntegrityChecked.Subject subject) implements Inspection {}

  /** Reads the load of the CPUs and their steal time since the environment became steady. */
  record CpuLoad() implements Inspection {}

  /** Reads once what decides whether a leader could be elected. */
  record Election() implements Inspection {}
}
