package dev.ordeal.simulation.consul;

import dev.ordeal.agent.consul.ConsulApi.Entry;
import dev.ordeal.agent.consul.ConsulApi.Failed;
import dev.ordeal.agent.consul.ConsulApi.Listing;
import dev.ordeal.agent.consul.ConsulApi.Operation;
import dev.ordeal.agent.consul.ConsulApi.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The keys and sessions of one server. Locks are advisory: only {@code lock} respects them. The
 * index of a change is that of its log entry.
 */
final class StateStore {
  private final SortedMap<String, Entry> keys = new TreeMap<>();

  /** The index of the last change of each key that ever existed, deletions included. */
  private final SortedMap<String, Long> changes = new TreeMap<>();

  private final Map<String, SessionSettings> sessions = new LinkedHashMap<>();
  private long lastChange = 1;

  /**
   * The result of a command.
   *
   * @param changed the keys that were written or deleted
   * @param lockDelay how long these keys cannot be locked
   */
  record Applied(ConsulResponse response, List<String> changed, Duration lockDelay) {
    Applied(ConsulResponse response, List<String> changed) {
      this(response, changed, Duration.ZERO);
    }
  }

  Applied apply(long index, ConsulCommand command) {
    return switch (command) {
      case ConsulCommand.Transact(List<Operation> operations) -> transact(index, operations);
      case ConsulCommand.DeleteTree(String prefix) -> {
        List<String> deleted = List.copyOf(below(keys, prefix).keySet());
        deleted.forEach(key -> change(key, Optional.empty(), index));
        yield new Applied(new ConsulResponse.Done(), deleted);
      }
      case ConsulCommand.CreateSession(String id, SessionSettings session) -> {
        sessions.put(id, session);
        yield new Applied(new ConsulResponse.Created(id), List.of());
      }
      case ConsulCommand.DestroySession(String id) -> destroy(index, id);
    };
  }

  /** Evaluates a transaction that consists of checks. */
  ConsulResponse check(List<Operation> operations) {
    return transact(0, operations).response();
  }

  /** Each operation sees those before it. All are evaluated, even after one has failed. */
  private Applied transact(long index, List<Operation> operations) {
    Map<String, Optional<Entry>> staged = new LinkedHashMap<>();
    List<Failed> errors = new ArrayList<>();
    long greatest = 0;
    for (int i = 0; i < operations.size(); i++) {
      Operation operation = operations.get(i);
      String key = operation.key();
      Optional<Entry> before = staged.getOrDefault(key, Optional.ofNullable(keys.get(key)));
      Optional<String> error = error(operation, before);
      if (error.isPresent()) {
        errors.add(new Failed(i, error.get()));
        continue;
      }
      Optional<Entry> after = after(operation, before, index);
      if (!after.equals(before)) {
        staged.put(key, after);
      }
      greatest = Math.max(greatest, after.map(Entry::modifyIndex).orElse(0L));
    }
    if (!errors.isEmpty()) {
      return new Applied(new ConsulResponse.Transacted(new Outcome.RolledBack(errors)), List.of());
    }
    staged.forEach((key, entry) -> change(key, entry, index));
    return new Applied(
        new ConsulResponse.Transacted(new Outcome.Applied(greatest)), List.copyOf(staged.keySet()));
  }

  private Optional<String> error(Operation operation, Optional<Entry> entry) {
    Optional<String> holder = entry.flatMap(Entry::session);
    return switch (operation) {
      case Operation.CheckNotExists(String key) when entry.isPresent() ->
          text("key \"%s\" exists", key);
      case Operation.CheckIndex(String key, long _) when entry.isEmpty() ->
          text("failed to check index, key \"%s\" doesn't exist", key);
      case Operation.CheckIndex(String key, long index) when entry.get().modifyIndex() != index ->
          text(
              "failed index check for key \"%s\", current modify index %s != %s",
              key, entry.get().modifyIndex(), index);
      case Operation.CheckSession(String key, String _) when entry.isEmpty() ->
          text("failed to check session, key \"%s\" doesn't exist", key);
      case Operation.CheckSession(String key, String id) when !holder.equals(Optional.of(id)) ->
          text(
              "failed session check for key \"%s\", current session \"%s\" != \"%s\"",
              key, holder.orElse(""), id);
      case Operation.Lock lock when !sessions.containsKey(lock.session()) ->
          text("invalid session \"%s\"", lock.session());
      case Operation.Lock lock when !holder.orElse(lock.session()).equals(lock.session()) ->
          text("failed to lock key \"%s\", lock is already held", lock.key());
      default -> Optional.empty();
    };
  }

  private static Optional<String> text(String format, Object... arguments) {
    return Optional.of(format.formatted(arguments));
  }

  private static Optional<Entry> after(Operation operation, Optional<Entry> before, long index) {
    return switch (operation) {
      case Operation.Put put -> written(before, put.value(), before.flatMap(Entry::session), index);
      case Operation.Lock lock -> written(before, lock.value(), Optional.of(lock.session()), index);
      case Operation.Delete _ -> Optional.empty();
      case Operation.CheckIndex _, Operation.CheckNotExists _, Operation.CheckSession _ -> before;
    };
  }

  /** A write that changes nothing keeps the modify index. */
  private static Optional<Entry> written(
      Optional<Entry> before, String value, Optional<String> session, long index) {
    return before
        .filter(entry -> entry.value().equals(value) && entry.session().equals(session))
        .or(() -> Optional.of(new Entry(value, index, session)));
  }

  private Applied destroy(long index, String id) {
    SessionSettings session = sessions.remove(id);
    if (session == null) {
      return new Applied(new ConsulResponse.Done(), List.of());
    }
    Map<String, Entry> locked = new TreeMap<>(keys);
    locked.values().removeIf(entry -> !entry.session().equals(Optional.of(id)));
    locked.forEach((key, entry) ->
        change(
            key,
            switch (session.behavior()) {
              case RELEASE -> Optional.of(new Entry(entry.value(), index, Optional.empty()));
              case DELETE -> Optional.empty();
            },
            index));
    return new Applied(
        new ConsulResponse.Done(), List.copyOf(locked.keySet()), session.lockDelay());
  }

  private void change(String key, Optional<Entry> entry, long index) {
    entry.ifPresentOrElse(written -> keys.put(key, written), () -> keys.remove(key));
    changes.put(key, index);
    lastChange = index;
  }

  /** Its index is that of the last change below the prefix; without any, that of all keys. */
  Listing list(String prefix) {
    Map<String, Entry> entries = new TreeMap<>();
    below(keys, prefix).forEach((key, entry) -> entries.put(key.substring(prefix.length()), entry));
    SortedMap<String, Long> indexes = below(changes, prefix);
    return new Listing(entries, indexes.isEmpty() ? lastChange : Collections.max(indexes.values()));
  }

  private static <T> SortedMap<String, T> below(SortedMap<String, T> all, String prefix) {
    return all.subMap(prefix, prefix + Character.MAX_VALUE);
  }

  /** The sessions by their IDs. */
  Map<String, SessionSettings> sessions() {
    return Collections.unmodifiableMap(sessions);
  }
}
