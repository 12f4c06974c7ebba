package dev.ordeal.agent.etcd;

import dev.ordeal.agent.store.MemberFailure;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.World;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.watch.WatchEvent;
import io.etcd.jetcd.watch.WatchResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/**
 * Watches the cluster's keys on one member. All members are watched at once, so that the failure of
 * one delays no change; the revision identifies duplicates.
 *
 * <p>The watch shares its client with the requests and so keeps the connection open. Otherwise, if
 * a leader's member fails, the next one needs a new connection, which takes three round trips
 * before the lease is renewed.
 *
 * <p>Runs in its own task and communicates only through a mailbox.
 */
final class EtcdWatch implements AutoCloseable {
  private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(2);
  private static final Duration RETRY_INTERVAL = Duration.ofMillis(300);

  private final EtcdMember member;
  private final String prefix;
  private final EtcdMemberApi.Follower follower;
  private final World world;
  private volatile boolean closed;

  EtcdWatch(EtcdMember member, String prefix, EtcdMemberApi.Follower follower, World world) {
    this.member = member;
    this.prefix = prefix;
    this.follower = follower;
    this.world = world;
  }

  private void deliver(SharedClient used, WatchResponse response) {
    used.answered();
    if (response.isCreatedNotify()) {
      // Only now: changes from before the watch started are not reported.
      follower.interrupted();
    }
    for (WatchEvent event : response.getEvents()) {
      String key = event.getKeyValue().getKey().toString(StandardCharsets.UTF_8);
      follower.changed(key.substring(prefix.length()), event.getKeyValue().getModRevision());
    }
  }

  void start() {
    world.group("watch " + member.endpoint()).spawn("follow", this::follow);
  }

  private void follow() {
    while (!closed) {
      try {
        SharedClient used = member.borrow();
        try {
          followOnce(used);
        } finally {
          member.drop(used);
          used.giveBack();
        }
      } catch (MemberFailure | RuntimeException e) {
        // The member is unavailable; the loop retries.
      }
      world.sleep(RETRY_INTERVAL);
    }
  }

  private void followOnce(SharedClient used) {
    Watch watchClient = used.client().getWatchClient();
    Mailbox<Boolean> ended = world.mailbox();
    WatchOption option =
        WatchOption.builder().isPrefix(true).withRequireLeader(true).withCreateNotify(true).build();
    Watch.Listener listener =
        Watch.listener(
            response -> deliver(used, response),
            error -> {
              member.dropTokenIfRefused(error);
              ended.put(true);
            },
            () -> ended.put(true));
    try (Watch.Watcher watcher = watchClient.watch(EtcdMember.bytes(prefix), option, listener)) {
      while (!closed && !used.isRetired() && ended.take(PROGRESS_INTERVAL).isEmpty()) {
        // Only sending reveals a dead connection.
        watchClient.requestProgress();
      }
    }
  }

  @Override
  public void close() {
    closed = true;
  }
}
