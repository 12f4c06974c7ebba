package dev.ordeal.agent.watchdog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.configuration.WatchdogSection;
import dev.ordeal.agent.configuration.WatchdogSection.Mode;
import dev.ordeal.agent.cycle.AgentMessages;
import dev.ordeal.world.Moment;
import dev.ordeal.world.RealWorld;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DeviceWatchdogTest {
  private static final Duration LOOP = Duration.ofSeconds(10);
  private static final Duration TTL = Duration.ofSeconds(30);

  @TempDir Path folder;
  private final RealWorld world = RealWorld.of(1);
  private final List<String> calls = new ArrayList<>();
  private final List<String> logged = new ArrayList<>();
  private Optional<Duration> fixedTimeout = Optional.empty();
  private boolean failsToFeed;

  /** Records the calls. */
  private final class RecordingDevice implements Device {
    @Override
    public Duration setTimeout(Duration timeout) throws IOException {
      calls.add("timeout " + timeout.toSeconds());
      return fixedTimeout.orElse(timeout);
    }

    @Override
    public void feed() throws IOException {
      if (failsToFeed) {
        throw new IOException("write: Input/output error");
      }
      calls.add("feed");
    }

    @Override
    public void disarm() {
      calls.add("disarm");
    }
  }

  private final AgentMessages log =
      new AgentMessages() {
        @Override
        public void info(String sentence) {
          logged.add(sentence);
        }

        @Override
        public void warning(String sentence) {
          logged.add(sentence);
        }

        @Override
        public void error(String sentence) {
          logged.add(sentence);
        }

        @Override
        public void internalError(String what, RuntimeException mistake) {
          throw mistake;
        }
      };

  private Path device() {
    return folder.resolve("watchdog");
  }

  @BeforeEach
  void makeDevice() throws IOException {
    Files.createFile(device());
  }

  private static WatchdogSection section(Mode mode, Path device) {
    return new WatchdogSection(mode, device, Optional.of(Duration.ofSeconds(5)), false);
  }

  private DeviceWatchdog watchdog(WatchdogSection section) {
    var watchdog = new DeviceWatchdog(world, section, log, path -> new RecordingDevice());
    watchdog.useTiming(TTL, LOOP);
    return watchdog;
  }

  private DeviceWatchdog watchdog(Mode mode) {
    return watchdog(section(mode, device()));
  }

  @Test
  void the_device_fires_before_the_lease_expires_and_is_fed_and_disarmed() {
    DeviceWatchdog watchdog = watchdog(Mode.AUTOMATIC);
    watchdog.feed(world.monotonic());
    assertThat(calls).isEmpty();
    assertThat(watchdog.activate()).isTrue();
    assertThat(watchdog.activate()).isTrue();
    watchdog.feed(world.monotonic());
    watchdog.disable();
    watchdog.disable();
    assertThat(calls).containsExactly("timeout 25", "feed", "disarm");
  }

  @Test
  void a_renewal_that_took_longer_than_the_margin_does_not_feed_it() {
    DeviceWatchdog watchdog = watchdog(Mode.AUTOMATIC);
    watchdog.activate();
    Moment tooEarly = world.monotonic().minus(Duration.ofSeconds(6));
    watchdog.feed(tooEarly);
    assertThat(calls).containsExactly("timeout 25");
  }

  @Test
  void automatic_mode_continues_without_a_device_and_logs_it_once() {
    DeviceWatchdog watchdog = watchdog(section(Mode.AUTOMATIC, folder.resolve("none")));
    assertThat(watchdog.activate()).isTrue();
    assertThat(watchdog.activate()).isTrue();
    assertThat(watchdog.forbidsLeading()).isFalse();
    assertThat(logged)
        .hasSize(1)
        .first()
        .asString()
        .contains("the device does not exist", "without it");
  }

  @Test
  void required_mode_prevents_leading_without_a_device() {
    DeviceWatchdog watchdog = watchdog(section(Mode.REQUIRED, folder.resolve("none")));
    assertThat(watchdog.forbidsLeading()).isTrue();
    assertThat(watchdog.activate()).isFalse();
    assertThat(watchdog(Mode.REQUIRED).forbidsLeading()).isFalse();
  }

  @Test
  void required_mode_prevents_leading_with_unsuitable_timing() {
    DeviceWatchdog watchdog = watchdog(Mode.REQUIRED);
    watchdog.useTiming(Duration.ofSeconds(5), Duration.ofSeconds(1));
    assertThat(watchdog.forbidsLeading()).isTrue();
    assertThat(watchdog.activate()).isFalse();
    assertThat(logged).last().asString().contains("leaves less than 1 s of ttl (5 s)");
    watchdog.useTiming(Duration.ofSeconds(14), LOOP);
    assertThat(watchdog.activate()).isFalse();
    assertThat(logged).last().asString().contains("less than loop_wait (10 s)");
  }

  @Test
  void required_mode_rejects_a_driver_that_fires_after_the_lease() {
    fixedTimeout = Optional.of(Duration.ofSeconds(60));
    assertThat(watchdog(Mode.REQUIRED).activate()).isFalse();
    assertThat(calls).containsExactly("timeout 25", "disarm");
    assertThat(watchdog(Mode.AUTOMATIC).activate()).isTrue();
  }

  @Test
  void required_mode_prevents_leading_after_a_feeding_error() {
    DeviceWatchdog watchdog = watchdog(Mode.REQUIRED);
    watchdog.activate();
    failsToFeed = true;
    watchdog.feed(world.monotonic());
    assertThat(watchdog.forbidsLeading()).isTrue();
    assertThat(calls).containsExactly("timeout 25", "disarm");
  }

  @Test
  void new_timing_and_settings_apply_to_an_active_device() {
    DeviceWatchdog watchdog = watchdog(Mode.AUTOMATIC);
    watchdog.activate();
    watchdog.useTiming(Duration.ofSeconds(40), LOOP);
    watchdog.use(
        new WatchdogSection(Mode.AUTOMATIC, device(), Optional.of(Duration.ofSeconds(10)), false));
    watchdog.use(section(Mode.OFF, device()));
    assertThat(calls)
        .containsExactly("timeout 25", "disarm", "timeout 35", "disarm", "timeout 30", "disarm");
  }

  @Test
  void the_testing_driver_writes_what_a_device_would_receive() throws IOException {
    var watchdog =
        new DeviceWatchdog(
            world, new WatchdogSection(Mode.REQUIRED, device(), Optional.empty(), true), log);
    watchdog.useTiming(TTL, LOOP);
    assertThat(watchdog.activate()).isTrue();
    watchdog.feed(world.monotonic());
    // Only a file that stays open follows the rename. The reader of a pipe takes a close without
    // "V" for a crash of the agent.
    Path renamed = Files.move(device(), folder.resolve("renamed"));
    watchdog.feed(world.monotonic());
    watchdog.disable();
    assertThat(Files.readString(renamed)).isEqualTo("Ctimeout=15\n11V");
  }
}
