package dev.ordeal.simulation.mistakes;

import dev.ordeal.agent.store.MemberFailure;
import dev.ordeal.agent.zookeeper.ZooKeeperApi;
import java.time.Duration;
import java.util.List;

/** Adds planted mistakes to an agent's requests. */
final class MistakenZooKeeper implements ZooKeeperApi {
  private final ZooKeeperApi member;
  private final Mistakes mistakes;

  MistakenZooKeeper(ZooKeeperApi member, Mistakes mistakes) {
    this.member = member;
    this.mistakes = mistakes;
  }

  @Override
  public Connection open(Duration timeout, Duration limit) throws MemberFailure {
    return new MistakenConnection(member.open(timeout, limit), mistakes);
  }

  @Override
  public Connection resume(Session session, Duration limit) throws MemberFailure {
    return mistakes.include(PlantedBug.OPENS_A_NEW_SESSION_FOR_A_NEW_CONNECTION)
        ? open(session.timeout(), limit)
        : new MistakenConnection(member.resume(session, limit), mistakes);
  }

  @Override
  public String toString() {
    return member.toString();
  }

  private record MistakenConnection(Connection original, Mistakes mistakes) implements Connection {
    @Override
    public Outcome multi(List<Operation> operations, Duration limit) throws MemberFailure {
      if (mistakes.include(PlantedBug.TRUSTS_A_ZOOKEEPER_MEMBER_ALONE)
          && onlyConfirms(operations)) {
        // The member answers the read by itself, and the transaction is left out.
        original.read(List.of(), List.of(), limit);
        return new Outcome.Applied(0);
      }
      return original.multi(operations, limit);
    }

    /** Whether it is the barrier before a read, or a renewal. */
    private static boolean onlyConfirms(List<Operation> operations) {
      return operations.stream()
          .allMatch(each -> each instanceof Operation.Check || each.path().endsWith("/renewed"));
    }

    @Override
    public Session session() {
      return original.session();
    }

    @Override
    public boolean isOpen() {
      return original.isOpen();
    }

    @Override
    public Snapshot read(List<String> nodes, List<String> parents, Duration limit)
        throws MemberFailure {
      return original.read(nodes, parents, limit);
    }

    @Override
    public void watch(String path, Watcher watcher, Duration limit) throws MemberFailure {
      original.watch(path, watcher, limit);
    }

    @Override
    public void closeSession(Duration limit) throws MemberFailure {
      original.closeSession(limit);
    }

    @Override
    public void disconnect() {
      original.disconnect();
    }
  }
}
