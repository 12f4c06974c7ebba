package dev.ordeal.live.discovery;

import static dev.ordeal.live.discovery.ProxyObserverTest.at;
import static dev.ordeal.live.discovery.Service.targets;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.live.inspection.InventedService;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class ConsulObserverTest {
  private final InventedService kv = new InventedService("kv2");
  private final List<Integer> asked = new ArrayList<>();

  /** Only {@code port} answers. */
  private Optional<SeenStore> look(int port, String peers) {
    var book =
        new AddressBook(List.of(at("kv1", "198.18.0.11"), at("kv2", "198.18.0.12")), List.of());
    return new ConsulObserver(
            (_, listener) -> {
              asked.add(listener.port());
              return Optional.of(JsonMapper.shared().readTree(peers))
                  .filter(_ -> listener.port() == port && !listener.isLoopback());
            })
        .look(kv, new Resolver(kv, book, new HashMap<>()));
  }

  @Test
  void a_server_is_among_the_peers_whatever_its_ports() {
    kv.runs("consul agent -config-dir=/c").listens(8301).listens(8600).listens(9300).listens(9500);

    SeenStore store = look(9500, "[\"198.18.0.11:8300\", \"198.18.0.12:9300\"]").orElseThrow();

    assertThat(store.isServer()).isTrue();
    assertThat(store.ports()).isEqualTo(Map.of(8500, 9500, 8300, 9300, 8301, 8301));
    assertThat(store.servers()).isEqualTo(targets("kv1:8300", "kv2:9300"));
    assertThat(asked).doesNotContain(8301, 8600);
  }

  @Test
  void a_client_agent_names_the_servers() {
    kv.runs("/bin/consul agent -join=kv1").listens(8301).listens(8500);

    SeenStore store = look(8500, "[\"198.18.0.11:8300\"]").orElseThrow();

    assertThat(store.isServer()).isFalse();
    assertThat(store.servers()).isEqualTo(targets("kv1:8300"));
  }

  @Test
  void a_server_whose_api_is_local_is_known_by_the_usual_ports() {
    kv.runs("consul agent -server").listens(8300).listens(8301).listens("127.0.0.1", 8500);

    SeenStore store = look(8500, "[]").orElseThrow();

    assertThat(store.isServer()).isTrue();
    assertThat(store.clientPort()).contains(8500);
  }

  @Test
  void its_other_commands_are_no_store() {
    kv.runs("consul connect proxy -service db").listens(8500);

    assertThat(look(8500, "[]")).isEmpty();
  }
}
