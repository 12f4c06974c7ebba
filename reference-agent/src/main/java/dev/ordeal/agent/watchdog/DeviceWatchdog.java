package dev.ordeal.agent.watchdog;

import static dev.ordeal.agent.policy.model.Comparables.max;

import dev.ordeal.agent.configuration.WatchdogSection;
import dev.ordeal.agent.configuration.WatchdogSection.Mode;
import dev.ordeal.agent.cycle.AgentMessages;
import dev.ordeal.agent.cycle.Watchdog;
import dev.ordeal.world.Moment;
import dev.ordeal.world.World;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Controls the watchdog device of section {@code watchdog}, which is active from before a promotion
 * until the server no longer accepts writes.
 */
public final class DeviceWatchdog implements Watchdog {
  private static final Duration MIN_MARGIN = Duration.ofSeconds(1);

  private final World world;
  private final AgentMessages log;
  private final Device.Opener opener;
  private WatchdogSection section;
  private Duration timeToLive = Duration.ofSeconds(30);
  private Duration loopWait = Duration.ofSeconds(10);
  private @Nullable Device device;
  private boolean failed;
  private String lastProblem = "";

  public DeviceWatchdog(World world, WatchdogSection section, AgentMessages log) {
    this(world, section, log, LinuxDevice::open);
  }

  DeviceWatchdog(World world, WatchdogSection section, AgentMessages log, Device.Opener opener) {
    this.world = world;
    this.section = section;
    this.log = log;
    this.opener = opener;
  }

  /** Applies reloaded settings; an active device is reopened. */
  public synchronized void use(WatchdogSection fresh) {
    if (!fresh.equals(section)) {
      boolean active = device != null;
      disable();
      section = fresh;
      lastProblem = "";
      if (active) {
        activate();
      }
    }
  }

  @Override
  public synchronized void useTiming(Duration newTimeToLive, Duration newLoopWait) {
    Duration before = section.timeout(timeToLive);
    timeToLive = newTimeToLive;
    loopWait = newLoopWait;
    if (device != null && !section.timeout(timeToLive).equals(before)) {
      disable();
      activate();
    }
  }

  @Override
  public synchronized boolean activate() {
    if (section.mode() == Mode.OFF || device != null) {
      return true;
    }
    try {
      Optional<String> problem = section.unusable().or(() -> section.against(timeToLive, loopWait));
      if (problem.isPresent()) {
        throw new IOException(problem.get());
      }
      device = openDevice();
      failed = false;
      lastProblem = "";
      return true;
    } catch (IOException e) {
      failed = true;
      report(
          "could not activate watchdog "
              + section.device()
              + ": "
              + e.getMessage()
              + "; check that the agent's user can write to it");
      return section.mode() != Mode.REQUIRED;
    }
  }

  private Device openDevice() throws IOException {
    Device opened =
        section.testing() ? TestingDevice.open(section.device()) : opener.open(section.device());
    try {
      Duration timeout = opened.setTimeout(section.timeout(timeToLive));
      if (timeout.compareTo(timeToLive) > 0) {
        String late =
            "its timeout of "
                + timeout.toSeconds()
                + " s exceeds the ttl of "
                + timeToLive.toSeconds()
                + " s; increase ttl";
        if (section.mode() == Mode.REQUIRED) {
          throw new IOException(late);
        }
        log.warning("watchdog " + section.device() + ": " + late);
      }
      log.info(
          "watchdog "
              + section.device()
              + " activated with a timeout of "
              + timeout.toSeconds()
              + " s");
      return opened;
    } catch (IOException e) {
      opened.disarm();
      throw e;
    }
  }

  private void report(String problem) {
    boolean required = section.mode() == Mode.REQUIRED;
    String message =
        problem
            + (required
                ? "; this node cannot become the leader because watchdog.mode is required"
                : "; continuing without it");
    if (!message.equals(lastProblem)) {
      lastProblem = message;
      if (required) {
        log.error(message);
      } else {
        log.info(message);
      }
    }
  }

  /**
   * Feeds the device unless the lease renewal took longer than the margin: the device would then
   * fire after the lease has expired.
   */
  @Override
  public synchronized void feed(Moment sent) {
    Device active = device;
    if (active == null) {
      return;
    }
    Duration margin = timeToLive.minus(section.timeout(timeToLive));

    if (world.monotonic().since(sent).compareTo(max(margin, MIN_MARGIN)) > 0) {
      log.warning(
          "skipped a keepalive of watchdog "
              + section.device()
              + ": the lease renewal took too long");
      return;
    }
    try {
      active.feed();
    } catch (IOException e) {
      log.error(
          "could not send a keepalive to watchdog "
              + section.device()
              + ": "
              + e.getMessage()
              + "; check the device, which may reset the machine");
      disable();
      failed = true;
    }
  }

  @Override
  public synchronized void disable() {
    failed = false;
    Device active = device;
    device = null;
    if (active != null) {
      try {
        active.disarm();
        log.info("watchdog " + section.device() + " disabled");
      } catch (IOException e) {
        log.error(
            "could not disable watchdog "
                + section.device()
                + ", so it may reset the machine: "
                + e.getMessage()
                + "; check the device");
      }
    }
  }

  @Override
  public synchronized boolean forbidsLeading() {
    return section.mode() == Mode.REQUIRED
        && device == null
        && (failed
            || section.unusable().isPresent()
            || section.against(timeToLive, loopWait).isPresent());
  }
}
