package dev.ordeal.agent.zookeeper;

import dev.ordeal.agent.store.MemberFailure;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** A member at which a test can step in around the next transaction that writes. */
final class Intercepted implements ZooKeeperApi {
  private final ZooKeeperApi member;
  private final AtomicReference<@Nullable Callable<?>> before = new AtomicReference<>();
  private volatile boolean loseAnswer;
  private volatile boolean withoutZxid;

  Intercepted(ZooKeeperApi member) {
    this.member = member;
  }

  /** Runs {@code step} after the nodes have been read and before they are written. */
  void beforeNextWrite(Callable<?> step) {
    before.set(step);
  }

  void loseNextAnswer() {
    loseAnswer = true;
  }

  /** Reports events as a server before 3.9 does. */
  void omitZxids() {
    withoutZxid = true;
  }

  @Override
  public Connection open(Duration timeout, Duration limit) throws MemberFailure {
    return new Wrapped(member.open(timeout, limit));
  }

  @Override
  public Connection resume(Session session, Duration limit) throws MemberFailure {
    return new Wrapped(member.resume(session, limit));
  }

  private final class Wrapped implements Connection {
    private final Connection real;

    Wrapped(Connection real) {
      this.real = real;
    }

    @Override
    public Outcome multi(List<Operation> operations, Duration limit) throws MemberFailure {
      if (operations.size() == 1) {
        return real.multi(operations, limit);
      }
      Callable<?> step = before.getAndSet(null);
      try {
        if (step != null) {
          step.call();
        }
      } catch (Exception e) {
        throw new AssertionError(e);
      }
      Outcome outcome = real.multi(operations, limit);
      if (loseAnswer) {
        loseAnswer = false;
        throw new MemberFailure(MemberFailure.Kind.UNREACHABLE, "the answer was lost");
      }
      return outcome;
    }

    @Override
    public void watch(String path, Watcher watcher, Duration limit) throws MemberFailure {
      real.watch(
          path,
          new Watcher() {
            @Override
            public void changed(String changed, long zxid) {
              watcher.changed(changed, withoutZxid ? -1 : zxid);
            }

            @Override
            public void ended() {
              watcher.ended();
            }
          },
          limit);
    }

    @Override
    public Session session() {
      return real.session();
    }

    @Override
    public boolean isOpen() {
      return real.isOpen();
    }

    @Override
    public Snapshot read(List<String> nodes, List<String> parents, Duration limit)
        throws MemberFailure {
      return real.read(nodes, parents, limit);
    }

    @Override
    public void closeSession(Duration limit) throws MemberFailure {
      real.closeSession(limit);
    }

    @Override
    public void disconnect() {
      real.disconnect();
    }
  }
}
