package dev.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.evidence.NotedFact;
import dev.ordeal.evidence.RunFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The simulation keeps the wrong addresses and ports of a {@code haproxy.cfg}. */
class MistakenProxyTest {
  @TempDir Path folder;

  static Called run(Path folder, String servers, String... options) throws IOException {
    Files.writeString(
        folder.resolve("haproxy.cfg"),
        "listen rw\noption httpchk GET /primary\ndefault-server check inter 500ms fall 2 rise 1\n"
            + servers.replace(';', '\n')
            + "\ntimeout connect 1s\n");
    for (String node : new String[] {"a", "b"}) {
      Files.writeString(
          folder.resolve(node + ".yml"),
          """
          name: %1$s
          restapi: { connect_address: '%1$s:8008' }
          postgresql: { connect_address: '%1$s:5432' }
          bootstrap: { dcs: { ttl: 20, loop_wait: 2, retry_timeout: 5 } }
          """
              .formatted(node));
    }
    Files.writeString(
        folder.resolve("mine.yaml"),
        """
        store: { members: 1 }
        agent: { kind: reference, configuration-file: a.yml }
        proxy: { configuration-file: haproxy.cfg, node-files: b.yml }
        """);
    Path scenario =
        Files.writeString(
            folder.resolve("scenario.yaml"),
            """
            scenario: writes resume on the second node
            environment: mine.yaml
            first-leader: node1
            workload: { writes: 50/s }
            steps:
              - { switchover: { to: node2 } }
              - { expect: { writes: flowing }, after: 5s, within: 10s }
            settle: 10s
            promises:
              acknowledged-writes-lost: { at-most: 0 }
            """);
    var words = new ArrayList<>(List.of("run", scenario.toString(), "--runs"));
    words.add(folder.resolve("runs").toString());
    words.addAll(List.of(options));
    return Called.with(words.toArray(String[]::new));
  }

  static Evidence evidence(Path folder) throws IOException {
    try (var runs = Files.list(folder.resolve("runs"))) {
      return new RunFolder(runs.findFirst().orElseThrow()).read();
    }
  }

  private Called simulate(String servers) throws IOException {
    return run(folder, servers, "--world", "simulated", "--seed", "1");
  }

  @Test
  void the_right_servers_follow_a_switchover() throws IOException {
    Called run = simulate("server a a:5432 port 8008;server b b:5432 port 8008");

    assertThat(run.exitCode()).as(run.output() + run.error()).isZero();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          server a a:5432 port 8080;server b b:5432 port 8080
          server a a:5433 port 8008;server b b:5433 port 8008
          server a a:5432 port 8008 check-ssl;server b b:5432 port 8008 check-ssl
          """)
  void a_run_ends_before_its_steps_if_no_write_passes(String servers) throws IOException {
    Called run = simulate(servers);

    assertThat(run.exitCode()).as(run.output() + run.error()).isEqualTo(1);
    Evidence evidence = evidence(folder);
    assertThat(evidence.hasNoted(new NotedFact.WritesDoNotPass())).isTrue();
    assertThat(evidence.of(Event.RunEnded.class))
        .singleElement()
        .satisfies(end -> assertThat(end.atNs() / 1e9).isLessThan(60));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          server a a:5432 port 8008;server b a:5432 port 8008
          server a a:5432 port 8008;server b a:5432 port 8008 addr b
          server a a:5432 port 8008;server b b:5432 port 8009
          server a a:5432 port 8008;server b b:5433 port 8008
          """)
  void writes_do_not_resume_on_a_node_whose_server_is_wrong(String servers) throws IOException {
    Called run = simulate(servers);

    assertThat(run.exitCode()).as(run.output() + run.error()).isEqualTo(1);
    assertThat(evidence(folder).of(Event.StepEnded.class).limit(2))
        .extracting(Event.StepEnded::done)
        .containsExactly(true, false);
  }
}
