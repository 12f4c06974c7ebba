package dev.ordeal.simulation.etcd;

import dev.ordeal.agent.etcd.EtcdMemberApi;
import dev.ordeal.agent.etcd.EtcdMemberApi.Condition;
import dev.ordeal.agent.etcd.EtcdMemberApi.Write;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** The applied state of one member: keys, leases and the history of all changes. */
final class KeyValues {
  private final SortedMap<String, EtcdMemberApi.Entry> keys = new TreeMap<>();
  private final Map<Long, Lease> leases = new LinkedHashMap<>();
  private final List<Change> history = new ArrayList<>();
  private long revision = 1;

  private record Lease(long seconds, Set<String> keys) {}

  /** A change of a key; without a value where it was deleted. */
  record Change(String key, java.util.Optional<String> value, long revision) {}

  /** The result of an applied entry. */
  record Applied(EtcdResponse answer, List<Change> changes) {}

  boolean knows(long lease) {
    return leases.containsKey(lease);
  }

  Set<Long> leases() {
    return leases.keySet();
  }

  long seconds(long lease) {
    Lease known = leases.get(lease);
    return known == null ? 0 : known.seconds();
  }

  /** All entries below {@code prefix}, with the prefix removed from their keys. */
  EtcdResponse.Found below(String prefix) {
    Map<String, EtcdMemberApi.Entry> found = new LinkedHashMap<>();
    for (var entry : keys.tailMap(prefix).entrySet()) {
      if (!entry.getKey().startsWith(prefix)) {
        break;
      }
      found.put(entry.getKey().substring(prefix.length()), entry.getValue());
    }
    return new EtcdResponse.Found(found, revision);
  }

  /** The changes below {@code prefix} since revision {@code from}, the oldest first. */
  List<Change> since(String prefix, long from) {
    int at = history.size();
    while (at > 0 && history.get(at - 1).revision() >= from) {
      at--;
    }
    return history.subList(at, history.size()).stream()
        .filter(change -> change.key().startsWith(prefix))
        .toList();
  }

  Applied apply(EntryCommand command) {
    Applied applied = applied(command);
    history.addAll(applied.changes());
    return applied;
  }

  private Applied applied(EntryCommand command) {
    return switch (command) {
      case EntryCommand.Grant(long lease, long seconds) -> {
        leases.put(lease, new Lease(seconds, new LinkedHashSet<>()));
        yield new Applied(new EtcdResponse.Leased(lease, seconds), List.of());
      }
      case EntryCommand.Revoke(long lease) -> revoke(lease);
      case EntryCommand.Transact transact -> transact(transact);
    };
  }

  private Applied revoke(long lease) {
    Lease known = leases.remove(lease);
    if (known == null) {
      return new Applied(new EtcdResponse.NoLease(), List.of());
    }
    List<Change> changes = new ArrayList<>();
    if (!known.keys().isEmpty()) {
      revision++;
      for (String key : new TreeMap<>(keys).keySet()) {
        if (known.keys().contains(key)) {
          keys.remove(key);
          changes.add(new Change(key, java.util.Optional.empty(), revision));
        }
      }
    }
    return new Applied(new EtcdResponse.Leased(lease, 0), changes);
  }

  private Applied transact(EntryCommand.Transact transact) {
    if (!transact.when().stream().allMatch(this::holds)) {
      return new Applied(new EtcdResponse.Transacted(false, revision), List.of());
    }
    for (Write write : transact.then()) {
      if (write instanceof Write.Put put && put.lease() != 0 && !leases.containsKey(put.lease())) {
        return new Applied(new EtcdResponse.NoLease(), List.of());
      }
    }
    List<Change> changes = new ArrayList<>();
    long next = revision + 1;
    for (Write write : transact.then()) {
      switch (write) {
        case Write.Put put -> {
          detach(put.key());
          keys.put(put.key(), new EtcdMemberApi.Entry(put.value(), next, put.lease()));
          if (put.lease() != 0) {
            leaseOf(put.lease()).keys().add(put.key());
          }
          changes.add(new Change(put.key(), java.util.Optional.of(put.value()), next));
        }
        case Write.Delete delete -> {
          detach(delete.key());
          if (keys.remove(delete.key()) != null) {
            changes.add(new Change(delete.key(), java.util.Optional.empty(), next));
          }
        }
      }
    }
    revision = changes.isEmpty() ? revision : next;
    return new Applied(new EtcdResponse.Transacted(true, revision), changes);
  }

  private Lease leaseOf(long id) {
    Lease lease = leases.get(id);
    if (lease == null) {
      throw new IllegalStateException("no lease " + id);
    }
    return lease;
  }

  private void detach(String key) {
    EtcdMemberApi.Entry old = keys.get(key);
    Lease lease = old == null ? null : leases.get(old.lease());
    if (lease != null) {
      lease.keys().remove(key);
    }
  }

  private boolean holds(Condition condition) {
    EtcdMemberApi.Entry entry = keys.get(condition.key());
    return switch (condition) {
      case Condition.Absent absent -> entry == null;
      case Condition.Unchanged same ->
          (entry == null ? 0 : entry.modRevision()) == same.modRevision();
      case Condition.Holds holds -> entry != null && entry.value().equals(holds.value());
    };
  }
}
