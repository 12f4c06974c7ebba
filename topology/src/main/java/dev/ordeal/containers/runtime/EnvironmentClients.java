package dev.ordeal.containers.runtime;

import dev.ordeal.containers.faults.ContainerFaults;
import dev.ordeal.containers.operations.RestOperations;
import dev.ordeal.containers.probes.AgentNames;
import dev.ordeal.containers.probes.ContainerProbes;
import dev.ordeal.environment.Sessions;

/** The probes, sessions, faults and operations of a started environment, and what they use. */
public record EnvironmentClients(
    ContainerProbes probes,
    Sessions sessions,
    ContainerFaults faults,
    RestOperations operations,
    Logins logins,
    AgentNames names)
    implements AutoCloseable {
  @Override
  public void close() {
    probes.close();
    operations.close();
  }
}
