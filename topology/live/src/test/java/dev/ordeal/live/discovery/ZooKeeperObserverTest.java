package dev.ordeal.live.discovery;

import static dev.ordeal.live.discovery.ProxyObserverTest.at;
import static dev.ordeal.live.discovery.Service.targets;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.live.inspection.InventedService;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ZooKeeperObserverTest {
  private static final String JAVA =
      "/opt/java/bin/java -Dzookeeper.log.dir=/logs -cp /lib/a.jar org.apache.zookeeper.server.";

  private final InventedService zoo = new InventedService("zoo2").resolves("one", "198.18.0.11");

  private Optional<SeenStore> look() {
    var book =
        new AddressBook(List.of(at("zoo1", "198.18.0.11"), at("zoo2", "198.18.0.12")), List.of());
    return new ZooKeeperObserver().look(zoo, new Resolver(zoo, book, new HashMap<>()));
  }

  private SeenStore configured(String text) {
    zoo.runs(JAVA + "quorum.QuorumPeerMain /conf/zoo.cfg")
        .has("/conf/zoo.cfg", "dataDir=/data\n" + text)
        .has("/data/myid", "2\n");
    return look().orElseThrow();
  }

  @Test
  void a_member_has_the_ports_of_its_own_line() {
    SeenStore store =
        configured(
            """
            server.1=one:2888:3888;2181
            server.2 = 0.0.0.0:2889:3889:participant;0.0.0.0:2182
            #server.3=one:2890:3890
            """);

    assertThat(store.isServer()).isTrue();
    assertThat(store.ports()).isEqualTo(Map.of(2181, 2182, 2888, 2889, 3888, 3889));
    assertThat(store.servers()).isEqualTo(targets("zoo1:3888", "zoo2:3889"));
  }

  @Test
  void an_observer_in_a_dynamic_file_is_no_server() {
    zoo.has("/conf/dynamic", "server.2=0.0.0.0:2888:3888:observer\n");

    SeenStore store = configured("clientPort=2181\ndynamicConfigFile=/conf/dynamic\n");

    assertThat(store.isServer()).isFalse();
    assertThat(store.clientPort()).contains(2181);
  }

  @Test
  void a_single_server_may_have_its_port_as_an_argument() {
    zoo.runs(JAVA + "ZooKeeperServerMain 2191 /data");

    assertThat(look().orElseThrow().ports()).isEqualTo(Map.of(2181, 2191));
  }

  @Test
  void its_command_line_client_is_no_store() {
    zoo.runs("java -cp /lib/a.jar org.apache.zookeeper.ZooKeeperMain -server one");

    assertThat(look()).isEmpty();
  }
}
