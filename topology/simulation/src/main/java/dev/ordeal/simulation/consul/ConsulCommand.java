package dev.ordeal.simulation.consul;

import dev.ordeal.agent.consul.ConsulApi.Operation;
import java.util.List;

/** A command in the replicated log of the simulated Consul. */
sealed interface ConsulCommand {
  record Transact(List<Operation> operations) implements ConsulCommand {}

  record DeleteTree(String prefix) implements ConsulCommand {}

  record CreateSession(String id, SessionSettings session) implements ConsulCommand {}

  record DestroySession(String id) implements ConsulCommand {}
}
