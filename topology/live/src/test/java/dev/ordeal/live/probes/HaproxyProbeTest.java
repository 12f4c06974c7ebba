package dev.ordeal.live.probes;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.ordeal.environment.Link;
import dev.ordeal.environment.plan.Copies;
import dev.ordeal.environment.running.Probes.ProxyLine;
import dev.ordeal.evidence.Reach;
import dev.ordeal.live.inspection.InventedService;
import dev.ordeal.live.network.Addresses;
import dev.ordeal.live.network.Credentials;
import dev.ordeal.live.network.Endpoint;
import dev.ordeal.names.NodeName;
import dev.ordeal.world.RealWorld;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backends and servers may have any names; ports and addresses tell them apart. */
class HaproxyProbeTest {
  private static final Duration LIMIT = Duration.ofSeconds(10);
  private static final NodeName EAST = new NodeName("east");
  private static final NodeName WEST = new NodeName("west");

  private static final String CONFIGURATION =
      """
      listen page
        mode http
        bind :%d
        stats uri /my?page
        stats auth viewer:%s
      listen replicas
        bind :5000
        server west db1:6432
        server east sidecar:6432 addr db2
      listen primary
        bind :5001
        server-template slot 2 replicas:5432
        server last db1:5432 backup
      """;

  private String statistics =
      """
      # pxname,svname,scur,stot,status,bck,check_desc,addr
      page,FRONTEND,1,1,OPEN,,,
      replicas,west,3,30,UP,0,,
      replicas,east,0,2,DOWN,0,"refused, twice",198.18.0.9:6432
      replicas,BACKEND,3,32,UP,0,,
      primary,slot1,1,10,UP 1/3,0,"passed, once",198.18.0.3:5432
      primary,slot2,0,0,MAINT,0,,
      primary,last,0,4,UP,1,,
      """;

  private String options = "";

  @TempDir private Path folder;
  private HttpServer page;

  @BeforeEach
  void startPage() throws IOException {
    page = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    page.createContext(
        "/",
        exchange -> {
          boolean admitted =
              new Credentials("viewer", "right")
                      .basic()
                      .equals(exchange.getRequestHeaders().getFirst("Authorization"))
                  && exchange.getRequestURI().toString().equals("/my?page;csv");
          exchange.sendResponseHeaders(admitted ? 200 : 401, 0);
          exchange.getResponseBody().write(statistics.getBytes(StandardCharsets.UTF_8));
          exchange.close();
        });
    page.start();
  }

  @AfterEach
  void stopPage() {
    page.stop(0);
  }

  @Test
  void backends_are_known_by_their_ports_and_servers_by_their_addresses() {
    assertThat(discover("right").orElseThrow().view(LIMIT).lines())
        .containsExactly(
            new ProxyLine("primary", EAST, true, 3, 30),
            new ProxyLine("primary", WEST, false, 0, 2),
            new ProxyLine("replicas", WEST, true, 1, 10),
            new ProxyLine("replicas", EAST, false, 0, 4));
  }

  @Test
  void it_does_not_matter_who_is_up_and_a_backup_serves_when_no_other_does() {
    statistics = statistics.replace("DOWN", "UP").replace("UP 1/3", "DOWN");

    var view = discover("right").orElseThrow().view(LIMIT);

    assertThat(view.up("primary")).containsExactly(EAST, WEST);
    assertThat(view.up("replicas")).containsExactly(EAST);
  }

  @Test
  void only_the_first_backup_serves_unless_all_share_the_load() {
    statistics = statistics.replace("UP 1/3,0", "UP,1");
    assertThat(discover("right").orElseThrow().view(LIMIT).up("replicas")).containsExactly(WEST);

    options = "  option allbackups\n";
    assertThat(discover("right").orElseThrow().view(LIMIT).up("replicas"))
        .containsExactlyInAnyOrder(WEST, EAST);
  }

  @Test
  void a_server_without_weight_gets_no_clients_and_leaves_them_to_a_backup() {
    statistics = statistics.replace(",addr", ",addr,weight").replace("3:5432", "3:5432,0");

    assertThat(discover("right").orElseThrow().view(LIMIT).up("replicas")).containsExactly(EAST);
  }

  @Test
  void a_page_that_refuses_the_login_gives_no_probe() {
    assertThat(discover("wrong")).isEmpty();
  }

  @Test
  void a_page_that_hides_a_backend_gives_no_probe() {
    statistics = statistics.replaceAll("(?m)^primary,.*\n", "");

    assertThat(discover("right")).isEmpty();
  }

  @Test
  void a_page_that_stops_making_sense_shows_nothing() {
    ProxyProbe probe = discover("right").orElseThrow();
    statistics = "<html>";

    assertThat(probe.view(LIMIT).reach()).isEqualTo(Reach.FAILED);
  }

  private Optional<ProxyProbe> discover(String password) {
    int port = page.getAddress().getPort();
    var service =
        new InventedService("door")
            .runs("haproxy -f /h")
            .listens(port)
            .has("/h", CONFIGURATION.formatted(port, password) + options)
            .resolves("db1", "198.18.0.2")
            .resolves("db2", "198.18.0.3");
    return HaproxyProbe.discover(
        RealWorld.of(1),
        Copies.plan(folder, "", "proxy: {name: door}"),
        new OnLoopback(),
        new NodeName("door"),
        service,
        (_, target) -> {
          throw new AssertionError("needs no relay to " + target);
        });
  }

  private static final class OnLoopback implements Addresses {
    @Override
    public List<Link> links() {
      return List.of();
    }

    @Override
    public String toxiproxy() {
      throw new AssertionError("no links");
    }

    @Override
    public String of(NodeName member) {
      return "127.0.0.1";
    }

    @Override
    public Endpoint of(NodeName member, int purpose) {
      return new Endpoint(of(member), purpose);
    }

    @Override
    public Endpoint listen(Link link) {
      throw new AssertionError("no links");
    }

    @Override
    public Optional<String> memberAt(String address) {
      return Optional.ofNullable(Map.of("198.18.0.2", "east", "198.18.0.3", "west").get(address));
    }
  }
}
