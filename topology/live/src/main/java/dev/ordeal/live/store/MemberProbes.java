package dev.ordeal.live.store;

import dev.ordeal.evidence.Reach;
import dev.ordeal.live.inspection.RunningPatroni;
import dev.ordeal.live.machine.Parallel;
import dev.ordeal.live.probes.StoreProbes;
import dev.ordeal.live.security.Secrets;
import dev.ordeal.live.security.StoreAccount;
import dev.ordeal.live.store.MemberClient.Role;
import dev.ordeal.names.NodeName;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Probes a store of any kind through the clients of its members. */
final class MemberProbes implements StoreProbes {
  private final Map<NodeName, MemberClient> members;

  /** The index of the member that answered last. */
  private volatile int preferred;

  private interface Call<T> {
    T on(MemberClient member, Duration limit) throws IOException;
  }

  private interface Change {
    void on(MemberClient member, Duration limit) throws IOException;
  }

  private record Outcome<T>(int member, Optional<T> answer) {}

  MemberProbes(Map<NodeName, MemberClient> members) {
    this.members = new LinkedHashMap<>(members);
  }

  @Override
  public void connectLike(RunningPatroni.Store agents) {
    members.values().forEach(member -> member.connectLike(agents));
  }

  private MemberClient client(NodeName member) {
    MemberClient client = members.get(member);
    if (client == null) {
      throw new IllegalArgumentException("no store member '" + member + "'");
    }
    return client;
  }

  @Override
  public Fsyncs fsyncs(NodeName member) throws IOException {
    return client(member).fsyncs();
  }

  @Override
  public Reach putThrough(NodeName member, String key, String value, Duration limit) {
    MemberClient client = client(member);
    try {
      client.put(key, value, limit);
      return Reach.ANSWERED;
    } catch (IOException e) {
      return client.reach(e);
    }
  }

  @Override
  public boolean put(String key, String value, Duration limit) {
    return confirmed((member, left) -> member.put(key, value, left), limit);
  }

  @Override
  public void connectAs(Secrets secrets) {
    members.values().forEach(member -> member.connectAs(secrets.administrator(), secrets));
  }

  @Override
  public boolean createAccounts(Secrets secrets, Duration limit) {
    return confirmed((member, left) -> member.createAccounts(secrets, left), limit);
  }

  @Override
  public boolean setWritable(StoreAccount account, String key, boolean writable, Duration limit) {
    return confirmed((member, left) -> member.setWritable(account, key, writable, left), limit);
  }

  @Override
  public boolean readmit(NodeName member, boolean allWereWiped, Duration limit) throws IOException {
    if (!client(member).needsReadmission()) {
      return false;
    }
    Optional<NodeName> leader = leader(limit);
    if (leader.isPresent()) {
      return client(leader.get()).readmit(member, limit);
    }
    if (allWereWiped
        && members.keySet().stream().filter(other -> isListening(other, limit)).count()
            <= members.size() / 2) {
      return false;
    }
    throw new IOException("the store has no leader that could take " + member + " back");
  }

  private boolean isListening(NodeName member, Duration limit) {
    try {
      client(member).role(limit);
      return true;
    } catch (IOException e) {
      return client(member).reach(e) != Reach.REFUSED && client(member).reach(e) != Reach.SILENT;
    }
  }

  private boolean confirmed(Change change, Duration limit) {
    Call<Boolean> call =
        (member, left) -> {
          change.on(member, left);
          return true;
        };
    return throughAny(call, limit).isPresent();
  }

  @Override
  public Optional<Entry> get(String key, Duration limit) {
    return throughAny((member, left) -> member.get(key, left), limit);
  }

  @Override
  public Optional<Long> deleteBelow(String prefix, Duration limit) {
    return throughAny((member, left) -> member.deleteBelow(prefix, left), limit);
  }

  @Override
  public void revoke(String lease, Duration limit) {
    confirmed((member, left) -> member.revoke(lease, left), limit);
  }

  @Override
  public Runnable watch(String key, Consumer<Entry> changes) {
    KeyWatch watch = new KeyWatch(changes);
    watch.start(key, members);
    return watch::close;
  }

  /**
   * Returns the first answer. The next member is asked when the last one has failed or used its
   * share of {@code limit}; a slow one may still answer after that.
   */
  private <T> Optional<T> throughAny(Call<T> call, Duration limit) {
    List<MemberClient> all = List.copyOf(members.values());
    BlockingQueue<Outcome<T>> outcomes = new LinkedBlockingQueue<>();
    long deadline = System.nanoTime() + limit.toNanos();
    int first = preferred;
    int asked = 0;
    int failed = 0;
    while (failed < all.size() && deadline - System.nanoTime() > 0) {
      Duration left = Duration.ofNanos(deadline - System.nanoTime());
      if (asked < all.size()) {
        int index = (first + asked++) % all.size();
        Thread.startVirtualThread(
            () -> outcomes.add(new Outcome<>(index, attempt(call, all.get(index), left))));
      }
      try {
        Outcome<T> outcome =
            outcomes.poll(left.toNanos() / (all.size() - asked + 1), TimeUnit.NANOSECONDS);
        if (outcome != null && outcome.answer().isPresent()) {
          preferred = outcome.member();
          return outcome.answer();
        }
        failed += outcome == null ? 0 : 1;
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        break;
      }
    }
    return Optional.empty();
  }

  private static <T> Optional<T> attempt(Call<T> call, MemberClient member, Duration limit) {
    try {
      return Optional.of(call.on(member, limit));
    } catch (IOException e) {
      return Optional.empty();
    }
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
