package dev.ordeal.containers.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Recorder;
import dev.ordeal.world.RealWorld;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CpuAccountTest {
  @TempDir Path root;

  private Path write(String name, String text) throws IOException {
    Files.createDirectories(root.resolve(name).getParent());
    return Files.writeString(root.resolve(name), text + "\n");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "4:cpu,cpuacct:/docker/abc | cpu,cpuacct/docker/abc/cpuacct.usage | %d000000000",
        "0::/docker-abc.scope | docker-abc.scope/cpu.stat | usage_usec %d000000"
      })
  void the_time_of_a_container_is_summed_across_a_restart(String line, String file, String seconds)
      throws IOException {
    write("proc/7/cgroup", "5:memory:/docker/abc\n" + line);
    Path usage = write("sys/fs/cgroup/" + file, seconds.formatted(10));
    var counters = new CpuCounters(root);
    Path group = counters.group("abc", 7).orElseThrow();
    try (var account = new CpuAccount(RealWorld.of(1), counters)) {
      account.add("node1", () -> counters.ofGroup(group));
      account.add("node2", Optional::empty);
      Files.writeString(usage, seconds.formatted(13));
      account.read();
      Files.delete(usage);
      account.read();
      Files.writeString(usage, seconds.formatted(2));

      assertThat(account.table()).contains("node1\t5.00\t", "node2\tnot observed");
    }
    assertThat(counters.group("def", 7)).as("another process with that number").isEmpty();
  }

  @Test
  void the_time_of_the_machine_excludes_idle_time_and_steal_time() throws IOException {
    write("proc/stat", "cpu  100 200 300 9000 9000 400 500 700 0 0");

    assertThat(new CpuCounters(root).ofMachine()).contains(Duration.ofSeconds(15));
    assertThat(new CpuCounters(root).stolen()).contains(Duration.ofSeconds(7));
  }

  @Test
  void the_load_is_recorded_and_each_period_with_steal_time_once() throws IOException {
    List<Event> events = new ArrayList<>();
    var recorder =
        new Recorder() {
          @Override
          public void record(Event event) {
            events.add(event);
          }

          @Override
          public long nowNs() {
            return 7;
          }
        };
    write("proc/stat", "cpu  100 0 0 9000 0 0 0 700 0 0");
    try (var account = new CpuAccount(RealWorld.of(1), new CpuCounters(root))) {
      write("proc/stat", "cpu  150 0 0 9000 0 0 0 700 0 0");
      account.read();
      write("proc/stat", "cpu  200 10 0 9003 2 0 0 740 0 0");
      account.recordLoad(recorder);
      write("proc/stat", "cpu  200 10 0 8989 0 0 0 740 0 0");
      account.recordLoad(recorder);
    }

    assertThat(events.getFirst()).isEqualTo(new Event.CpuLoad(7, 1_000_000_000, 150_000_000));
    assertThat(events.getLast()).isEqualTo(new Event.CpuLoad(7, 1_000_000_000, 0));
    assertThat(events)
        .filteredOn(Event.CpuStolen.class::isInstance)
        .singleElement()
        .isInstanceOfSatisfying(
            Event.CpuStolen.class,
            period -> {
              assertThat(period.stolenNs()).isEqualTo(400_000_000);
              assertThat(period.busyNs()).isEqualTo(600_000_000);
              assertThat(period.toNs()).isEqualTo(7).isGreaterThan(period.fromNs());
            });
  }
}
