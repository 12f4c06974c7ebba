package dev.ordeal.agent.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.cycle.Dcs;
import dev.ordeal.agent.store.KeyValueDcs;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests a reload that changes the etcd members. */
class ChangedMembersTest {
  /** Answers reads and records its calls and its follower. */
  private static final class Member {
    private final List<String> calls = new ArrayList<>();
    private Optional<EtcdMemberApi.Follower> follower = Optional.empty();

    private final EtcdMemberApi api = createApi();

    EtcdMemberApi api() {
      return api;
    }

    private EtcdMemberApi createApi() {
      return (EtcdMemberApi)
          Proxy.newProxyInstance(
              EtcdMemberApi.class.getClassLoader(),
              new Class<?>[] {EtcdMemberApi.class},
              (proxy, method, arguments) -> {
                if (method.getName().equals("equals")) {
                  return proxy == arguments[0];
                }
                calls.add(method.getName());
                return switch (method.getName()) {
                  case "range" -> new EtcdMemberApi.Range(Map.of(), 1);
                  case "follow" -> {
                    follower = Optional.of((EtcdMemberApi.Follower) arguments[1]);
                    yield null;
                  }
                  default -> null;
                };
              });
    }
  }

  private interface Steps {
    void run(Member first, EtcdStore store, Dcs dcs);
  }

  private static void play(Steps steps) {
    SimulatedWorld.run(
        1,
        SimulationLimits.USUAL,
        world -> {
          Member first = new Member();
          var group = world.group("agent");
          var store = new EtcdStore(world, List.of(first.api()), group, "/service", "orders");
          steps.run(first, store, new KeyValueDcs(world, store));
        });
  }

  @Test
  void new_members_are_used_and_old_ones_closed() {
    play((before, store, dcs) -> {
      Member after = new Member();
      dcs.read();
      store.use(List.of(after.api()));
      dcs.read();
      assertThat(before.calls).containsExactly("range", "close");
      assertThat(after.calls).containsExactly("range");
    });
  }

  @Test
  void the_watch_continues_with_the_revisions_of_a_new_cluster() {
    play((before, store, dcs) -> {
      Member after = new Member();
      List<String> changed = new ArrayList<>();
      dcs.watch(changed::add);
      before.follower.orElseThrow().changed("leader", 90);
      store.use(List.of(after.api()));
      after.follower.orElseThrow().changed("sync", 3);
      assertThat(changed).containsExactly("leader", "sync");
    });
  }

  @Test
  void a_remaining_member_keeps_its_connection_and_watch() {
    play((before, store, dcs) -> {
      Member after = new Member();
      List<String> changed = new ArrayList<>();
      dcs.watch(changed::add);
      store.use(List.of(before.api(), after.api()));
      assertThat(before.calls).containsExactly("follow");
      assertThat(after.calls).containsExactly("follow");
      before.follower.orElseThrow().changed("leader", 90);
      after.follower.orElseThrow().changed("leader", 90);
      assertThat(changed).as("news of one store are told once").containsExactly("leader");
      store.use(List.of(after.api()));
      assertThat(before.calls).containsExactly("follow", "close");
      assertThat(after.calls).containsExactly("follow");
    });
  }
}
