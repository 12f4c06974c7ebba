package dev.ordeal.agent.etcd;

import static io.etcd.jetcd.options.OptionsUtil.prefixEndOf;

import dev.ordeal.agent.store.ClusterKeys;
import dev.ordeal.agent.store.MemberFailure;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.World;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.watch.WatchEvent;
import io.etcd.jetcd.watch.WatchResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Watches the cluster's keys on one member. All members are watched at once, so that the failure of
 * one delays no change; the revision identifies duplicates.
 *
 * <p>The member keys are left out: they make up most changes, and none of them starts a cycle. That
 * takes two watchers, for the keys before and after them.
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
  private static final int WATCHERS = 2;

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

  /**
   * @param created how many watchers have started
   */
  private void deliver(SharedClient used, WatchResponse response, AtomicInteger created) {
    used.answered();
    if (response.isCreatedNotify() && created.incrementAndGet() >= WATCHERS) {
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
    var created = new AtomicInteger();
    Watch.Listener listener =
        Watch.listener(
            response -> deliver(used, response, created),
            error -> {
              member.dropTokenIfRefused(error);
              ended.put(true);
            },
            () -> ended.put(true));
    ByteSequence all = EtcdMember.bytes(prefix);
    ByteSequence members = EtcdMember.bytes(prefix + ClusterKeys.MEMBERS);
    try (Watch.Watcher before = watchClient.watch(all, upTo(members), listener);
        Watch.Watcher _ =
            watchClient.watch(prefixEndOf(members), upTo(prefixEndOf(all)), listener)) {
      while (!closed && !used.isRetired() && ended.take(PROGRESS_INTERVAL).isEmpty()) {
        // Only sending reveals a dead connection.
        before.requestProgress();
      }
    }
  }

  private static WatchOption upTo(ByteSequence end) {
    return WatchOption.builder()
        .withRange(end)
        .withRequireLeader(true)
        .withCreateNotify(true)
        .build();
  }

  @Override
  public void close() {
    closed = true;
  }
}
