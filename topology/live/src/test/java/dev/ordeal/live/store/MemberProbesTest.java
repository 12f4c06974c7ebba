package dev.ordeal.live.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.live.probes.StoreProbes.Entry;
import dev.ordeal.live.store.MemberClient.Role;
import dev.ordeal.names.NodeName;
import java.lang.reflect.Proxy;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class MemberProbesTest {
  private static final Duration LIMIT = Duration.ofSeconds(30);

  private final AtomicInteger timeouts = new AtomicInteger();
  private final MemberClient silent =
      answering(() -> {
        timeouts.incrementAndGet();
        throw new SocketTimeoutException();
      });

  @Test
  void the_leader_is_the_one_of_the_latest_term() {
    assertThat(probes(role(true, 2), role(false, 3), role(true, 3)).leader(LIMIT))
        .contains(new NodeName("member3"));
  }

  @Test
  void a_replaced_leader_does_not_count_while_the_new_one_is_silent() {
    assertThat(probes(role(true, 2), role(false, 3), silent).leader(LIMIT)).isEmpty();
  }

  @Test
  void a_silent_member_is_not_asked_while_another_one_answers() {
    var entry = new Entry(Optional.of("node1"), 4);
    MemberProbes probes = probes(silent, answering(() -> entry));
    assertThat(probes.get("/leader", LIMIT)).contains(entry);
    assertThat(probes.get("/leader", LIMIT)).contains(entry);
    assertThat(timeouts).hasValue(1);
  }

  @Test
  void a_slow_member_may_answer_after_the_others_were_asked() {
    var entry = new Entry(Optional.of("node1"), 4);
    var nextAsked = new CountDownLatch(1);
    MemberClient slow =
        answering(() -> {
          nextAsked.await();
          return entry;
        });
    MemberClient next =
        answering(() -> {
          nextAsked.countDown();
          throw new SocketTimeoutException();
        });
    MemberClient[] members = new MemberClient[60];
    Arrays.fill(members, next);
    members[0] = slow;
    assertThat(probes(members).get("/leader", LIMIT)).contains(entry);
  }

  @Test
  void without_an_answer_a_key_is_unknown() {
    assertThat(probes(silent, silent).get("/leader", LIMIT)).isEmpty();
    assertThat(probes().get("/leader", LIMIT)).isEmpty();
  }

  private static MemberProbes probes(MemberClient... clients) {
    Map<NodeName, MemberClient> members = new LinkedHashMap<>();
    for (MemberClient client : clients) {
      members.put(new NodeName("member" + (members.size() + 1)), client);
    }
    return new MemberProbes(members);
  }

  private static MemberClient role(boolean isLeader, long term) {
    return answering(() -> Optional.of(new Role(isLeader, term)));
  }

  private static MemberClient answering(Callable<Object> answer) {
    return (MemberClient)
        Proxy.newProxyInstance(
            MemberClient.class.getClassLoader(),
            new Class<?>[] {MemberClient.class},
            (_, _, _) -> answer.call());
  }
}
