package dev.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.terminal.ExitCode;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Uses an interactive environment as a user does: {@code up} runs in a separate process and is
 * controlled by other commands.
 */
@Tag("container")
@Tag("full")
class UpFaultDownIT {
  private static final Duration START = Duration.ofMinutes(10);
  private static final Pattern NAME = Pattern.compile("docker exec -it (\\S+)-node1 ");
  private static final Pattern TAKEN =
      Pattern.compile("switched to the spare environment in ([0-9.]+) s");

  @TempDir static Path folder;

  @BeforeAll
  static void useSeparateSocketFolder() throws IOException {
    System.setProperty("ordeal.sockets", folder.resolve("doors").toString());
    Files.writeString(
        folder.resolve("small.yaml"),
        "nodes: 2\nstore: { members: 1 }\nagent: { ttl: 30s, retry-timeout: 10s }\n");
  }

  @AfterAll
  static void resetSocketFolder() {
    System.clearProperty("ordeal.sockets");
  }

  /** The label of the environment that was printed last. */
  private static String label(String printed) {
    Matcher matcher = NAME.matcher(printed);
    String last = "";
    while (matcher.find()) {
      last = matcher.group(1);
    }
    assertThat(last).isNotEmpty();
    return last;
  }

  @Test
  void an_environment_is_started_gets_a_fault_is_replaced_by_its_spare_and_ended()
      throws Exception {
    try (var up = CommandLineProcess.start(folder, "up", "small", "--spare")) {
      up.awaitPrinted("spare environment ready", START.multipliedBy(2));
      String first = label(up.printed());
      assertThat(statusOf(up.printed(), "node1", "REST API", "/liveness")).isEqualTo(200);

      var fault = Called.with("fault", "power-off: leader");
      assertThat(fault.exitCode()).as(fault.output() + fault.error()).isZero();
      assertThat(fault.output()).containsPattern("power-off of node\\d took effect: .+");
      assertThat(Called.with("fault", "--list").output()).containsPattern("power-off +node\\d");
      var healed = Called.with("fault", "start: the-powered-off");
      assertThat(healed.output()).containsPattern("power-off of node\\d healed: started");

      var next = Called.with("down", "--take-spare");
      assertThat(next.exitCode()).as(next.output() + next.error()).isZero();
      String second = label(next.output());
      assertThat(second).isNotEqualTo(first);
      Matcher taken = TAKEN.matcher(next.output());
      assertThat(taken.find()).isTrue();
      System.out.println("the spare took over in " + taken.group(1) + " s");
      assertThat(statusOf(next.output(), "node1", "REST API", "/liveness")).isEqualTo(200);
      assertThat(Called.with("fault", "--list").output()).isEqualTo("no active faults\n");
      new LeftoverResources(first).awaitNone(Duration.ofSeconds(30));

      var down = Called.with("down");
      assertThat(down.exitCode()).as(down.output() + down.error()).isZero();
      assertThat(down.output()).contains(second + " ended in ").contains("all removed");
      assertThat(up.await(Duration.ofMinutes(2))).isZero();
      new LeftoverResources(second).assertNone();
    }
    assertThat(Called.with("down").exitCode()).isEqualTo(ExitCode.BAD_INPUT.number());
  }

  @Test
  void control_c_removes_the_environment() throws Exception {
    try (var up = CommandLineProcess.start(folder, "up", "small")) {
      up.awaitPrinted("End:", START);
      String label = label(up.printed());
      up.interrupt();
      assertThat(up.await(Duration.ofSeconds(60))).isEqualTo(130);
      assertThat(up.printed()).contains("interrupted").contains("all removed");
      new LeftoverResources(label).assertNone();
    }
  }

  @Test
  @Tag("alone")
  void a_run_with_keep_leaves_its_environment_up() throws Exception {
    Files.writeString(
        folder.resolve("kept.yaml"),
        """
        scenario: nothing happens
        environment: small
        workload: { writes: 20/s }
        warm-up: 1s
        offset: none
        steps:
          - wait: 1s
        promises:
          leaders-at-once: { at-most: 1 }
        """);
    try (var run = CommandLineProcess.start(folder, "run", "kept.yaml", "--keep")) {
      run.awaitPrinted("End:", START);
      assertThat(run.printed()).contains("Every promise held").contains("small stays up");
      String label = label(run.printed());
      var fault = Called.with("fault", "pause: any-replica");
      assertThat(fault.exitCode()).as(fault.output() + fault.error()).isZero();
      assertThat(Called.with("down").output())
          .startsWith("faults healed: 1; " + label + " ended in ");
      assertThat(run.await(Duration.ofMinutes(2))).isZero();
      new LeftoverResources(label).assertNone();
    }
  }

  private static int statusOf(String printed, String part, String service, String path)
      throws IOException {
    Matcher address =
        Pattern.compile(part + " +" + Pattern.quote(service) + " +(http://\\S+)").matcher(printed);
    assertThat(address.find()).isTrue();
    var connection =
        (HttpURLConnection) URI.create(address.group(1) + path).toURL().openConnection();
    connection.setConnectTimeout(2000);
    connection.setReadTimeout(2000);
    return connection.getResponseCode();
  }
}
