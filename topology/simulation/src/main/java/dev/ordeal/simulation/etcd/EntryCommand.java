package dev.ordeal.simulation.etcd;

import dev.ordeal.agent.etcd.EtcdMemberApi.Condition;
import dev.ordeal.agent.etcd.EtcdMemberApi.Write;
import java.util.List;

/** A command in the replicated log of the simulated etcd. */
sealed interface EntryCommand {
  record Transact(List<Condition> when, List<Write> then) implements EntryCommand {}

  record Grant(long lease, long seconds) implements EntryCommand {}

  record Revoke(long lease) implements EntryCommand {}
}
