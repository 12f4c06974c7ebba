package dev.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.NotedFact;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Containers run the user's own {@code haproxy.cfg}, whether it is right or wrong. */
@Tag("container")
@Tag("full")
class OwnHaproxyIT {
  private static final String CONFIGURATION =
      """
      global
        maxconn 1000000
        chroot /var/lib/haproxy
        log /dev/log local0
        lua-load /etc/haproxy/not-to-be-copied.lua
        daemon
      defaults
        mode tcp
        log global
        timeout connect 1s
        timeout client 0
        default-server inter "${INTERVAL-200ms}" fall 2 rise 1 on-marked-down shutdown-sessions
      listen page
        bind :8404
        mode http
        stats auth admin:not-to-be-copied
      frontend sql
        bind 198.18.0.9:6432 ssl crt /etc/haproxy/sql.pem
        tcp-request connection reject unless { src 198.18.0.0/24 }
        default_backend pool-a
      backend pool-a
        option httpchk GET /primary
        %s
        server east east.invalid:5433 check port 8009
        server west west.invalid:5433 check port 8009
      listen pool-b
        bind :6433
        option tcp-check
        tcp-check connect port 8009
        tcp-check send "GET /replica HTTP/1.0\\r\\n\\r\\n"
        tcp-check expect string "200 OK"
        server second west.invalid:5433 check
        server first east.invalid:5433 check
      """;

  private static final String CALM = "{ after: 1s, expect: { leader: the-same-node }, within: 2m }";

  @TempDir Path folder;

  private Called run(String expectation, String step) throws IOException {
    Files.writeString(folder.resolve("haproxy.cfg"), CONFIGURATION.formatted(expectation));
    Files.writeString(
        folder.resolve("mine.yaml"),
        "store: { members: 1 }\n"
            + "agent: { ttl: 10s, retry-timeout: 4s }\n"
            + "proxy: { configuration-file: haproxy.cfg }\n");
    Files.writeString(
        folder.resolve("scenario.yaml"),
        """
        scenario: clients use the proxy
        environment: mine.yaml
        workload: { writes: 100/s, reads: 100/s }
        steps: [ %s ]
        promises:
          writes-misrouted: { at-most: 0 }
        """
            .formatted(step));
    return Called.with(
        "run",
        folder.resolve("scenario.yaml").toString(),
        "--runs",
        folder.resolve("runs").toString());
  }

  @Test
  void a_check_that_every_server_passes_breaks_a_promise() throws IOException {
    Called run = run("http-check expect status 200,503", CALM);

    assertThat(run.output()).contains("writes-misrouted: broken.").doesNotContain("sends reads to");
    assertThat(run.exitCode()).as(run.output() + run.error()).isEqualTo(1);

    Path kept;
    try (var runs = Files.list(folder.resolve("runs"))) {
      kept = runs.findFirst().orElseThrow();
    }
    try (var files = Files.walk(kept)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        assertThat(new String(Files.readAllBytes(file), StandardCharsets.UTF_8))
            .as(file.toString())
            .doesNotContain("not-to-be-copied", ".invalid");
      }
    }
    assertThat(kept.resolve("page.html"))
        .content()
        .contains("--environment " + folder.resolve("mine.yaml"));
    Called ofCopy =
        Called.with(
            "run",
            kept.resolve("scenario.yaml").toString(),
            "--runs",
            folder.resolve("again").toString());
    assertThat(ofCopy.output() + ofCopy.error()).contains("pass the original environment file");
    assertThat(ofCopy.exitCode()).isEqualTo(2);
  }

  @Test
  void a_correct_file_follows_a_failover() throws IOException {
    Called run =
        run(
            "http-check expect status 200",
            "{ kill: leader }, { expect: { leader: another-node }, within: 30s }");

    assertThat(run.exitCode()).as(run.output() + run.error()).isZero();
    assertThat(run.output()).doesNotContain("the run begins although");
  }

  @Test
  void no_write_passes_through_wrong_ports() throws IOException {
    Called run =
        MistakenProxyTest.run(folder, "server a a:5433 port 8008;server b b:5432 port 8080");

    assertThat(run.exitCode()).as(run.output() + run.error()).isEqualTo(1);
    assertThat(MistakenProxyTest.evidence(folder).hasNoted(new NotedFact.WritesDoNotPass()))
        .isTrue();
  }

  @Test
  void writes_do_not_resume_if_all_servers_have_one_address() throws IOException {
    Called run =
        MistakenProxyTest.run(folder, "server a a:5432 port 8008;server b a:5432 port 8008 addr b");

    assertThat(run.exitCode()).as(run.output() + run.error()).isEqualTo(1);
    assertThat(MistakenProxyTest.evidence(folder).of(Event.StepEnded.class).limit(2))
        .extracting(Event.StepEnded::done)
        .containsExactly(true, false);
  }

  @Test
  void a_file_that_haproxy_refuses_is_bad_input() throws IOException {
    Called run = run("http-check expect staus 200", CALM);

    assertThat(run.output() + run.error())
        .contains(folder.resolve("haproxy.cfg") + ":23:3: HAProxy refuses this configuration: ")
        .contains("'staus'");
    assertThat(run.exitCode()).isEqualTo(2);
  }
}
