package dev.ordeal.simulation.consul;

import dev.ordeal.agent.consul.ConsulApi.Operation;
import java.util.List;

/** The command of a log entry. */
sealed interface Command {
  record Transact(List<Operation> operations) implements Command {}

  record DeleteTree(String prefix) implements Command {}

  record CreateSession(String id, Session session) implements Command {}

  record DestroySession(String id) implements Command {}
}
