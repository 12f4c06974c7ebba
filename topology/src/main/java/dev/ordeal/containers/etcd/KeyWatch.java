package dev.ordeal.containers.etcd;

import dev.ordeal.containers.probes.StoreProbes;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.watch.WatchEvent;
import io.etcd.jetcd.watch.WatchResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Watches a key through all etcd members at once. Each reports every change in order, and the
 * revision shows which ones are new, so that the failure or silence of one member delays nothing.
 */
final class KeyWatch {
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(500);
  private static final Duration RETRY_INTERVAL = Duration.ofMillis(100);
  private static final long UNKNOWN = -1;

  // A watcher that is closed with its client still submits a retry to jetcd's terminated executor,
  // and gRPC logs the rejection. The logger is held here, because the log manager has only a weak
  // reference to it.
  private static final Logger CLOSED_CALLS = Logger.getLogger("io.grpc.internal.ClientCallImpl");

  static {
    CLOSED_CALLS.setLevel(Level.OFF);
  }

  private final String key;
  private final Consumer<StoreProbes.Entry> changes;
  private volatile boolean closed;
  private long lastRevision = UNKNOWN;

  KeyWatch(String key, Consumer<StoreProbes.Entry> changes) {
    this.key = key;
    this.changes = changes;
  }

  void start(List<MemberClient> members) {
    for (MemberClient member : members) {
      Thread.ofVirtual().name("watch through " + member.name()).start(() -> follow(member));
    }
  }

  private void follow(MemberClient member) {
    try {
      while (!closed) {
        if (member.takesConnections(CHECK_INTERVAL)) {
          try (Client client = member.connect()) {
            followOnce(member, client);
          } catch (ExecutionException | TimeoutException e) {
            // The member does not serve now; the loop tries it again.
          }
        }
        Thread.sleep(RETRY_INTERVAL);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void followOnce(MemberClient member, Client client)
      throws ExecutionException, TimeoutException, InterruptedException {
    if (revision() == UNKNOWN) {
      begin(member.await(etcd -> MemberClient.get(etcd, key), Duration.ofSeconds(2)));
    }
    WatchOption options =
        WatchOption.builder().withRevision(revision() + 1).withRequireLeader(true).build();
    Semaphore ended = new Semaphore(0);
    Watch.Listener listener =
        Watch.listener(this::offerAll, error -> ended.release(), () -> ended.release());
    try (Watch.Watcher watcher =
        client.getWatchClient().watch(MemberClient.bytes(key), options, listener)) {
      // jetcd would retry by itself, but with growing pauses.
      while (!closed && !ended.tryAcquire(CHECK_INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
        if (!member.takesConnections(CHECK_INTERVAL)) {
          return;
        }
      }
    }
  }

  private synchronized long revision() {
    return lastRevision;
  }

  private synchronized void begin(StoreProbes.Entry now) {
    if (lastRevision == UNKNOWN) {
      offer(now);
    }
  }

  private void offerAll(WatchResponse response) {
    for (WatchEvent event : response.getEvents()) {
      Optional<String> value =
          event.getEventType() == WatchEvent.EventType.PUT
              ? Optional.of(MemberClient.text(event.getKeyValue()))
              : Optional.empty();
      offer(new StoreProbes.Entry(value, event.getKeyValue().getModRevision()));
    }
  }

  private synchronized void offer(StoreProbes.Entry change) {
    if (!closed && change.revision() > lastRevision) {
      lastRevision = change.revision();
      changes.accept(change);
    }
  }

  void close() {
    closed = true;
  }
}
