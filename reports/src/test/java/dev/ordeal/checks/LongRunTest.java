package dev.ordeal.checks;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.evidence.ClientOutcome;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.EvidenceBuilder;
import dev.ordeal.evidence.LeaderSource;
import dev.ordeal.evidence.OperationKind;
import dev.ordeal.evidence.Phase;
import dev.ordeal.evidence.Reach;
import dev.ordeal.evidence.Sensor;
import dev.ordeal.evidence.Views;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks judge more samples than their heap could hold as objects. */
@Tag("full")
class LongRunTest {
  private static final int EVENTS = 400_000;
  private static final long STEP_MS = 20;

  enum Case {
    POLLED_LEADERS,
    READS_BALANCED,
    READS_DISTRIBUTED,
    REGISTERS
  }

  @ParameterizedTest
  @EnumSource
  void hours_of_samples_are_judged_in_a_small_heap(Case judged, @TempDir Path folder)
      throws Exception {
    Path output = folder.resolve("output");
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx24m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                LongRunTest.class.getName(),
                judged.name())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      assertThat(process.waitFor(3, TimeUnit.MINUTES)).isTrue();
    } finally {
      process.destroyForcibly();
    }

    assertThat(Files.readString(output, UTF_8)).contains("outcome=PASS");
  }

  public static void main(String[] arguments) {
    System.out.println(
        switch (Case.valueOf(arguments[0])) {
          case POLLED_LEADERS -> judge(new LeaderChanges(0, 0), LongRunTest::agentSample);
          case READS_BALANCED -> judge(new ReadsBalanced(0.1), LongRunTest::read);
          case REGISTERS ->
              judge(
                  new RegistersLinearizable(
                      Duration.ofSeconds(10), RegistersLinearizable.UnacknowledgedReads.JUDGED),
                  i -> i < 30_000 ? registerWrite(i) : agentSample(i));
          case READS_DISTRIBUTED ->
              judge(
                  new ReadsDistributed(ReadsDistributed.Algorithm.ROUND_ROBIN),
                  i -> i < 400 && i % 4 >= 2 ? read(i / 4 * 2 + i % 2) : proxySample(i));
        });
  }

  private static Verdict judge(Check check, IntFunction<Event> event) {
    return check.judge(
        new EvidenceBuilder()
            .phase(0, Phase.WARM_UP)
            .sensor(0, Sensor.LEADER_KEY, LeaderSource.AGENTS.target(), 0)
            .leader(0, "node1")
            .ended(EVENTS * STEP_MS)
            .build()
            .after(Views.of(EVENTS, event)));
  }

  private static long ns(int index) {
    return index * STEP_MS * 1_000_000;
  }

  private static String replica(int index) {
    return index % 2 == 0 ? "node2" : "node3";
  }

  private static Event agentSample(int index) {
    return new Event.AgentSample(
        ns(index),
        ns(index),
        "node1",
        Reach.ANSWERED,
        Optional.of(200),
        Optional.of(503),
        Optional.empty(),
        Optional.empty(),
        Optional.of(1));
  }

  private static Event proxySample(int index) {
    return new Event.ProxySample(
        ns(index / 2 * 2), "proxy1", Event.REPLICAS, replica(index), true, 50, 0);
  }

  private static Event read(int index) {
    return operation(index, Event.REPLICAS, OperationKind.READ_LATEST);
  }

  private static Event registerWrite(int index) {
    return operation(index, Event.PRIMARY, OperationKind.REGISTER_WRITE);
  }

  private static Event operation(int index, String path, OperationKind kind) {
    return new Event.ClientOperation(
        ns(index),
        index,
        "client",
        "s" + index % 100,
        path,
        kind,
        ns(index),
        ns(index),
        ClientOutcome.OK,
        "w1",
        Optional.of(1L),
        Optional.empty(),
        Optional.of(replica(index)),
        Optional.of(1),
        Optional.empty());
  }
}
