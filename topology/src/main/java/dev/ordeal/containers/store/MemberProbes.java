package dev.ordeal.containers.store;

import dev.ordeal.containers.engine.Parallel;
import dev.ordeal.containers.inspection.RunningPatroni;
import dev.ordeal.containers.probes.StoreProbes;
import dev.ordeal.containers.store.MemberClient.Role;
import dev.ordeal.evidence.Reach;
import dev.ordeal.names.NodeName;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;

/** Probes a store of any kind through the clients of its members. */
final class MemberProbes implements StoreProbes {
  private final Map<NodeName, MemberClient> members;

  /** The index of the member that answered last. */
  private volatile int preferred;

  private interface Call<T> {
    T on(MemberClient member, Duration limit) throws IOException;
  }

  MemberProbes(Map<NodeName, MemberClient> members) {
    this.members = new LinkedHashMap<>(members);
  }

  @Override
  public void connectLike(RunningPatroni.Store agents) {
    members.values().forEach(member -> member.connectLike(agents));
  }

  @Override
  public Reach putThrough(NodeName member, String key, String value, Duration limit) {
    MemberClient client = members.get(member);
    if (client == null) {
      throw new IllegalArgumentException("no store member '" + member + "'");
    }
    try {
      client.put(key, value, limit);
      return Reach.ANSWERED;
    } catch (IOException e) {
      return client.reach(e);
    }
  }

  @Override
  public boolean put(String key, String value, Duration limit) {
    Call<Boolean> put =
        (member, share) -> {
          member.put(key, value, share);
          return true;
        };
    return throughAny(put, limit).isPresent();
  }

  @Override
  public Optional<Entry> get(String key, Duration limit) {
    return throughAny((member, share) -> member.get(key, share), limit);
  }

  @Override
  public Optional<Long> deleteBelow(String prefix, Duration limit) {
    return throughAny((member, share) -> member.deleteBelow(prefix, share), limit);
  }

  @Override
  public void revoke(String lease, Duration limit) {
    Call<Boolean> revoke =
        (member, share) -> {
          member.revoke(lease, share);
          return true;
        };
    throughAny(revoke, limit);
  }

  @Override
  public Runnable watch(String key, Consumer<Entry> changes) {
    KeyWatch watch = new KeyWatch(changes);
    watch.start(key, members);
    return watch::close;
  }

  /** Tries one member after the other, each for its share of {@code limit}. */
  private <T> Optional<T> throughAny(Call<T> call, Duration limit) {
    List<MemberClient> all = List.copyOf(members.values());
    int first = preferred;
    for (int tried = 0; tried < all.size(); tried++) {
      int index = (first + tried) % all.size();
      try {
        T answer = call.on(all.get(index), limit.dividedBy(all.size()));
        preferred = index;
        return Optional.of(answer);
      } catch (IOException e) {
        // The next one may answer.
      }
    }
    return Optional.empty();
  }

  /** A leader counts only if no member knows a later term. */
  @Override
  public Optional<NodeName> leader(Duration limit) {
    Map<NodeName, Role> roles = new ConcurrentSkipListMap<>();
    Parallel.forEach(
        List.copyOf(members.entrySet()),
        member -> {
          try {
            member.getValue().role(limit).ifPresent(role -> roles.put(member.getKey(), role));
          } catch (IOException e) {
            // The others may know the leader.
          }
        });
    return roles.entrySet().stream()
        .max(
            Map.Entry.comparingByValue(
                Comparator.comparingLong(Role::term).thenComparing(Role::isLeader)))
        .filter(latest -> latest.getValue().isLeader())
        .map(Map.Entry::getKey);
  }

  @Override
  public void close() {
    members.values().forEach(MemberClient::close);
  }
}
