package dev.ordeal.live.inspection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.ordeal.environment.configuration.HaproxyAddress;
import dev.ordeal.environment.configuration.HaproxyFile.Section;
import dev.ordeal.evidence.ProxyChecks;
import dev.ordeal.live.inspection.RunningHaproxy.Page;
import dev.ordeal.live.network.Credentials;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunningHaproxyTest {
  private static final String BACKENDS =
      """
      backend rw
        default-server inter 3s fastinter 1s on-marked-down shutdown-sessions
        server a a:5432 check
        server b b:5432 check
        server c c:5432 check inter 1s rise 1
      backend ro
        server a a:5432
        server b b:5432
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          use_backend ro if second                  ; 6001 ; rw
          use_backend ro if second                  ; 6002 ; ro
          use_backend ro unless { dst_port 6001 }   ; 6002 ; ro
          use_backend ro if !second                 ; 6002 ; rw
          use_backend ro if { nbsrv(ro) gt 0 }      ; 6001 ; ro
          use_backend ro if { nbsrv(rw) eq 0 }      ; 6001 ; rw
          use_backend ro if second { src 10.0.0.1 } ; 6001 ; rw
          use_backend ro if second { src 10.0.0.1 } ; 6002 ; unknown
          use_backend ro if { src 10.0.0.1 } || second ; 6002 ; ro
          use_backend ro                            ; 6003 ; unknown
          """)
  void a_port_leads_to_the_backend_that_its_rules_choose(String rule, int port, String backend) {
    RunningHaproxy haproxy =
        read(
            """
            frontend in
              bind *:6001,:6002
              acl second dst_port eq 6002
              %s
              default_backend rw
            """
                    .formatted(rule)
                + BACKENDS);

    assertThat(haproxy.backendAt(port).map(Section::name).orElse("unknown")).isEqualTo(backend);
  }

  @Test
  void checks_have_haproxys_defaults_and_servers_without_them_have_none() {
    RunningHaproxy haproxy =
        read(
            "frontend w\nbind :1\ndefault_backend rw\nfrontend r\nbind :2\ndefault_backend ro\n"
                + BACKENDS);

    assertThat(haproxy.checksAt(1)).contains(new ProxyChecks(3, 1, 3, 2, 3, true));
    assertThat(haproxy.checksAt(2)).isEmpty();
    assertThat(haproxy.checkTime()).isEqualTo(Duration.ofSeconds(6));
  }

  @Test
  void statistics_are_found_in_all_files_with_the_variables_of_the_process() {
    var service =
        new InventedService("door")
            .runs("haproxy -W -f /conf -f own.cfg", "PWD=/home", "SECRET=made-up")
            .has(
                "/conf/1.cfg",
                "global\nstats socket /run/a.sock level admin\ndefaults\nstats uri /all")
            .has("/conf/2.cfg", "listen sql\nbind :5000\nlisten web\nmode http\nbind :80")
            .has("/conf/3.cfg.old", "listen old\nmode http\nbind :81")
            .has(
                "/home/own.cfg",
                "listen page\nmode http\nbind :7000 ssl crt /x\nstats auth \"viewer:$SECRET\"");

    RunningHaproxy haproxy = RunningHaproxy.in(service).orElseThrow();

    assertThat(haproxy.pages())
        .extracting(Page::port, Page::tls, Page::uri, Page::logins)
        .containsExactly(
            tuple(80, false, "/all", List.of()),
            tuple(7000, true, "/haproxy?stats", List.of(new Credentials("viewer", "made-up"))));
    assertThat(haproxy.runtimeSockets()).map(HaproxyAddress::host).containsExactly("/run/a.sock");
  }

  private static RunningHaproxy read(String text) {
    return RunningHaproxy.in(new InventedService("door").runs("haproxy -f /h").has("/h", text))
        .orElseThrow();
  }
}
