package dev.ordeal.live.discovery;

import static dev.ordeal.live.discovery.Service.targets;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.ordeal.environment.plan.ProxyPlan.Balance;
import dev.ordeal.live.discovery.Forward.Selection;
import dev.ordeal.live.inspection.InventedService;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Servers are matched by their addresses, not by their names. */
class ProxyObserverTest {
  private static final String HAPROXY =
      """
      defaults
        mode tcp
        default-server inter 3s downinter 5s fall 2 rise 3
      listen page
        mode http
        bind :6090
        stats uri /
      listen readers
        bind :6001
        option tcp-check
        tcp-check connect port 8008
        tcp-check send "GET /primary HTTP/1.0\\r\\n\\r\\n"
        tcp-check expect string "200 OK"
        server first alias-1:5432 check
        server second 198.18.0.12:5433 check
      backend writers
        balance leastconn
        option httpchk GET /replica
        server first alias-1:5432 check port 8008
      frontend entry
        bind :6002
        use_backend readers if { nbsrv(writers) eq 0 }
        default_backend writers
      listen unchecked
        bind :6003
        server first alias-1:5432
      """;

  static ServiceState at(String service, String address) {
    return new ServiceState(
        service,
        ServiceState.Status.RUNNING,
        OptionalLong.empty(),
        0,
        Optional.empty(),
        new ServiceState.Definition(
            "", new TreeSet<>(), 0, List.of(address), List.of(), Optional.empty()));
  }

  private static ProxyObserver observe(InventedService service) {
    service.resolves("alias-1", "198.18.0.11");
    var book =
        new AddressBook(List.of(at("east", "198.18.0.11"), at("west", "198.18.0.12")), List.of());
    var observer = new ProxyObserver();
    observer.look(service, new Resolver(service, book, new HashMap<>()), false);
    return observer;
  }

  @Test
  void haproxys_ports_are_told_apart_by_their_checks() {
    InventedService door =
        new InventedService("door").runs("haproxy -f /h.cfg").has("/h.cfg", HAPROXY);
    List.of(6001, 6002, 6003, 6090).forEach(door::listens);

    ProxyObserver observer = observe(door);

    assertThat(observer.forwards())
        .extracting(
            Forward::port,
            Forward::targets,
            Forward::selection,
            each -> each.settling().toSeconds())
        .containsExactly(
            tuple(6001, targets("east:5432", "west:5433"), Selection.PRIMARY, 13L),
            tuple(6002, targets("east:5432"), Selection.REPLICAS_OR_PRIMARY, 13L),
            tuple(6003, targets("east:5432"), Selection.UNKNOWN, 0L));
    assertThat(observer.forwards().get(1).balance()).contains(Balance.LEAST_CONNECTIONS);
    assertThat(observer.servesStatistics(6090)).isTrue();
  }

  @Test
  void the_default_algorithm_depends_on_the_version() {
    InventedService door =
        new InventedService("door").runs("haproxy -f /h.cfg").has("/h.cfg", HAPROXY).listens(6001);
    assertThat(observe(door).forwards().getFirst().balance()).isEmpty();

    door.has(
        "/var/lib/dpkg/status",
        "Package: gzip\nVersion: 9.9\n\nPackage: haproxy\nStatus: installed\nVersion: 3.0.11-1\n");
    assertThat(observe(door).forwards().getFirst().balance()).contains(Balance.ROUND_ROBIN);

    door.given("HAPROXY_VERSION=3.3.0");
    assertThat(observe(door).forwards().getFirst().balance()).isEmpty();
  }

  @Test
  void each_database_of_pgbouncer_has_its_own_target() {
    InventedService pooler =
        new InventedService("pooler")
            .runs("pgbouncer -u nobody /p.ini")
            .listens(6432)
            .has(
                "/p.ini",
                "[databases]\n"
                    + "; old = host=gone\n"
                    + "%include /more.ini\n"
                    + "[pgbouncer]\n"
                    + "listen_port = 6432\n")
            .has(
                "/more.ini",
                "\"shop\" = dbname=x host='alias-1' port=5433\nlocal =\n* = host=198.18.0.12\n");

    assertThat(observe(pooler).forwards())
        .extracting(Forward::database, Forward::targets)
        .containsExactly(
            tuple(Optional.of("shop"), targets("east:5433")),
            tuple(Optional.of("local"), targets("pooler:5432")),
            tuple(Optional.empty(), targets("west:5432")));
  }
}
