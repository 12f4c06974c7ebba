package dev.ordeal.agent.zookeeper;

import dev.ordeal.agent.configuration.values.HostAndPort;
import dev.ordeal.agent.store.MemberFailure;
import dev.ordeal.world.TaskGroup;
import dev.ordeal.world.World;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

/** A real ZooKeeper server. Its name is resolved for each connection. */
final class ZooKeeperMember implements ZooKeeperApi {
  private static final String NO_PASSWORD = "00".repeat(16);

  private final World world;
  private final TaskGroup tasks;
  private final HostAndPort address;
  private final ClientSecurity.Source security;
  private final AtomicInteger attempts = new AtomicInteger();

  ZooKeeperMember(
      World world, TaskGroup tasks, HostAndPort address, ClientSecurity.Source security) {
    this.world = world;
    this.tasks = tasks;
    this.address = address;
    this.security = security;
  }

  @Override
  public Connection open(Duration timeout, Duration limit) throws MemberFailure {
    return resume(new Session(SessionHandle.NEW_SESSION, NO_PASSWORD, timeout), limit);
  }

  @Override
  public Connection resume(Session session, Duration limit) throws MemberFailure {
    try {
      return new CuratorConnection(
              world, tasks, address, attempts.getAndIncrement(), security.get(), session)
          .establish(limit);
    } catch (IOException e) {
      String reason =
          e instanceof FileSystemException file
              ? "could not read " + file.getFile()
              : e.getMessage();
      throw new MemberFailure(MemberFailure.Kind.UNREACHABLE, address + ": " + reason);
    }
  }

  @Override
  public String toString() {
    return address.toString();
  }
}
