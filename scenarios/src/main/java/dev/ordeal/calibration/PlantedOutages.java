package dev.ordeal.calibration;

import dev.ordeal.containers.ContainerEnvironment;
import dev.ordeal.environment.Component;
import dev.ordeal.environment.Link;
import dev.ordeal.environment.fault.Fault;
import dev.ordeal.environment.fault.Pause;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.running.Access;
import dev.ordeal.environment.running.AppliedFault;
import dev.ordeal.environment.running.Environment;
import dev.ordeal.environment.running.FaultUnavailable;
import dev.ordeal.environment.running.Faults;
import dev.ordeal.environment.running.Operations;
import dev.ordeal.environment.running.Probes;
import dev.ordeal.environment.running.Sessions;
import dev.ordeal.world.DurationText;
import dev.ordeal.world.World;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Wraps a running environment so that a pause of the proxy is an outage of known length, which is
 * over as soon as it has been applied. Its actual length is recorded. Everything else is delegated.
 */
final class PlantedOutages implements Environment {
  private final ContainerEnvironment environment;
  private final World world;
  private final Duration length;
  private final List<Duration> planted = new ArrayList<>();

  PlantedOutages(ContainerEnvironment environment, World world, Duration length) {
    this.environment = environment;
    this.world = world;
    this.length = length;
  }

  /** The actual lengths so far, in order. */
  synchronized List<Duration> planted() {
    return List.copyOf(planted);
  }

  @Override
  public Faults faults() {
    return fault ->
        fault instanceof Pause(Component.Proxy _)
            ? plant(fault)
            : environment.faults().apply(fault);
  }

  private AppliedFault plant(Fault fault) throws FaultUnavailable {
    ProxyStop.Stop stop =
        ProxyStop.of(
            environment.containers().member(environment.plan().proxyNames().getFirst()), length);
    Duration ago = Duration.between(stop.end(), world.wallClock());
    synchronized (this) {
      planted.add(stop.length());
    }
    return new CompletedOutage(fault, fault.targets().getFirst(), stop.length(), ago);
  }

  /** A completed outage. */
  private record CompletedOutage(Fault fault, String proxy, Duration stopped, Duration ago)
      implements AppliedFault {
    @Override
    public List<String> targets() {
      return List.of(proxy);
    }

    @Override
    public String means() {
      return "SIGSTOP, SIGCONT";
    }

    @Override
    public Optional<String> observeEffect(Duration limit) {
      return Optional.of(
          "the proxy was paused for %s, until %s before the fault was recorded as applied"
              .formatted(DurationText.milliseconds(stopped), DurationText.milliseconds(ago)));
    }

    @Override
    public String heal() {
      return "the pause had already ended";
    }

    @Override
    public boolean inForce() {
      return false;
    }
  }

  @Override
  public EnvironmentPlan plan() {
    return environment.plan();
  }

  @Override
  public void start() {
    environment.start();
  }

  @Override
  public void recycle() {
    environment.recycle();
  }

  @Override
  public Operations operations() {
    return environment.operations();
  }

  @Override
  public Sessions sessions() {
    return environment.sessions();
  }

  @Override
  public Probes probes() {
    return environment.probes();
  }

  @Override
  public List<Link> links() {
    return environment.links();
  }

  @Override
  public Access access() {
    return environment.access();
  }

  @Override
  public SortedMap<String, String> versions() {
    return environment.versions();
  }

  @Override
  public List<String> secrets() {
    return environment.secrets();
  }

  @Override
  public void collectLogs(Path folder) {
    environment.collectLogs(folder);
  }

  @Override
  public void close() {
    environment.close();
  }
}
