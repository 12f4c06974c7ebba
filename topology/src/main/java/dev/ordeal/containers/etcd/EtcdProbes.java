package dev.ordeal.containers.etcd;

import static dev.ordeal.containers.etcd.MemberClient.bytes;

import dev.ordeal.containers.engine.Parallel;
import dev.ordeal.containers.inspection.RunningPatroni;
import dev.ordeal.containers.probes.StoreProbes;
import dev.ordeal.evidence.Reach;
import dev.ordeal.names.NodeName;
import io.etcd.jetcd.maintenance.StatusResponse;
import io.etcd.jetcd.options.DeleteOption;
import io.etcd.jetcd.options.LeaseOption;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/** Queries an etcd cluster through its v3 API. */
final class EtcdProbes implements StoreProbes {
  private final List<MemberClient> members;

  EtcdProbes(List<MemberClient> members) {
    this.members = List.copyOf(members);
  }

  @Override
  public void connectLike(RunningPatroni.Store agents) {
    members.forEach(member -> member.connectLike(agents));
  }

  @Override
  public Reach putThrough(NodeName member, String key, String value, Duration limit) {
    MemberClient client =
        members.stream()
            .filter(each -> each.name().equals(member))
            .findFirst()
            .orElseThrow(() -> new IllegalArgumentException("no store member '" + member + "'"));
    try {
      client.await(etcd -> etcd.getKVClient().put(bytes(key), bytes(value)), limit);
      return Reach.ANSWERED;
    } catch (ExecutionException | TimeoutException e) {
      return MemberClient.reach(e);
    }
  }

  @Override
  public boolean put(String key, String value, Duration limit) {
    return throughAny(etcd -> etcd.getKVClient().put(bytes(key), bytes(value)), limit).isPresent();
  }

  @Override
  public Optional<Entry> get(String key, Duration limit) {
    return throughAny(etcd -> MemberClient.get(etcd, key), limit);
  }

  @Override
  public Optional<Long> deleteBelow(String prefix, Duration limit) {
    DeleteOption below = DeleteOption.builder().isPrefix(true).build();
    return throughAny(etcd -> etcd.getKVClient().delete(bytes(prefix), below), limit)
        .map(answer -> answer.getDeleted());
  }

  @Override
  public Optional<String> leaseOf(String key, Duration limit) {
    return throughAny(etcd -> etcd.getKVClient().get(bytes(key)), limit)
        .flatMap(answer -> answer.getKvs().stream().findFirst())
        .filter(pair -> pair.getLease() != 0)
        .map(pair -> Long.toString(pair.getLease()));
  }

  @Override
  public void revoke(String lease, Duration limit) {
    throughAny(etcd -> etcd.getLeaseClient().revoke(Long.parseLong(lease)), limit);
  }

  /** etcd reports a TTL of -1 for an unknown lease. */
  @Override
  public boolean isRevoked(String lease, Duration limit) {
    long id = Long.parseLong(lease);
    return throughAny(etcd -> etcd.getLeaseClient().timeToLive(id, LeaseOption.DEFAULT), limit)
        .filter(answer -> answer.getTTL() < 0)
        .isPresent();
  }

  @Override
  public Runnable watch(String key, Consumer<Entry> changes) {
    KeyWatch watch = new KeyWatch(key, changes);
    watch.start(members);
    return watch::close;
  }

  /** Tries one member after the other, each for its share of {@code limit}. */
  private <T> Optional<T> throughAny(MemberClient.Call<T> call, Duration limit) {
    for (MemberClient member : members) {
      try {
        return Optional.of(member.await(call, limit.dividedBy(members.size())));
      } catch (ExecutionException | TimeoutException e) {
        // The next one may answer.
      }
    }
    return Optional.empty();
  }

  /** The leader according to the member with the highest term. */
  @Override
  public Optional<NodeName> leader(Duration limit) {
    Map<NodeName, StatusResponse> statuses = new ConcurrentSkipListMap<>();
    Parallel.forEach(
        members,
        member -> member.status(limit).ifPresent(status -> statuses.put(member.name(), status)));
    Map<Long, NodeName> names = new TreeMap<>();
    statuses.forEach((name, status) -> names.put(status.getHeader().getMemberId(), name));
    return statuses.values().stream()
        .filter(status -> status.getLeader() != 0)
        .max(Comparator.comparingLong(StatusResponse::getRaftTerm))
        .map(status -> names.get(status.getLeader()));
  }

  @Override
  public void close() {
    members.forEach(MemberClient::close);
  }
}
