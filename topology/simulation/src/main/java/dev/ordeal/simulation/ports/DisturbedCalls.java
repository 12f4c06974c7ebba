package dev.ordeal.simulation.ports;

import dev.ordeal.agent.cycle.Watchdog;
import dev.ordeal.environment.fault.DisturbCalls;
import dev.ordeal.world.SimulatedWorld;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Lets single calls through the ports of one node's agent fail or take long, as FoundationDB's
 * BUGGIFY does. Each fault picks a random part of the methods, so that the failures of one do not
 * always hide those of the next. A call fails either before it has an effect, or afterwards.
 */
public final class DisturbedCalls {
  private static final int ONE_METHOD_IN = 3;
  private static final int ONE_WATCHDOG_IN = 8;
  private static final double SHORTEST_NANOS = 1e6;
  private static final double LONGEST_NANOS = 5e9;

  private final SimulatedWorld world;
  private final RandomGenerator random;
  private final RandomGenerator devices;
  private final List<InForce> faults = new ArrayList<>();
  private final List<DisturbCalls> refusals = new ArrayList<>();

  private final class InForce {
    private final Map<String, Boolean> picked = new HashMap<>();
    private final double share;
    private final boolean breaksWatchdog = devices.nextInt(ONE_WATCHDOG_IN) == 0;

    InForce(double share) {
      this.share = share;
    }

    boolean hits(String method) {
      return picked.computeIfAbsent(method, _ -> random.nextInt(ONE_METHOD_IN) == 0)
          && random.nextDouble() < share;
    }
  }

  public DisturbedCalls(SimulatedWorld world, String node) {
    this.world = world;
    this.random = world.random("calls of " + node);
    this.devices = world.random("devices of " + node);
  }

  /**
   * Begins a fault, and returns the action that ends it. Of overlapping faults the latest applies.
   *
   * @param share of the calls of each picked method
   */
  public Runnable disturb(double share) {
    var fault = new InForce(share);
    faults.add(fault);
    return () -> faults.remove(fault);
  }

  /** Begins a fault that refuses only one kind of call, and returns the action that ends it. */
  public Runnable refuse(DisturbCalls fault) {
    refusals.add(fault);
    return () -> refusals.remove(fault);
  }

  /** Decides on one call of that kind. */
  public boolean isRefused(DisturbCalls.Calls kind) {
    return refusals.stream()
        .anyMatch(
            fault -> fault.only().equals(Optional.of(kind)) && random.nextDouble() < fault.share());
  }

  public boolean areDisturbed() {
    return !faults.isEmpty() || !refusals.isEmpty();
  }

  /** The port with the disturbances that {@link PortDisturbances} lists for it. */
  public <T> T on(Class<T> port, T target) {
    Map<String, InterceptedPort.Interceptor> interceptors = new HashMap<>();
    PortDisturbances.of(port)
        .forEach((method, how) -> {
          String name = port.getSimpleName() + "." + method;
          interceptors.put(
              method, (_, call) -> isHit(name) ? disturbed(name, how, call) : call.proceed());
        });
    return InterceptedPort.on(port, target, interceptors);
  }

  /**
   * A required watchdog device that never resets the machine, and is unusable during some faults.
   */
  public Watchdog watchdog() {
    Map<String, InterceptedPort.Interceptor> interceptors = new HashMap<>();
    interceptors.put("activate", (_, _) -> !isWatchdogBroken());
    interceptors.put("forbidsLeading", (_, _) -> isWatchdogBroken());
    return InterceptedPort.on(Watchdog.class, Watchdog.NONE, interceptors);
  }

  private boolean isWatchdogBroken() {
    return !faults.isEmpty() && faults.getLast().breaksWatchdog;
  }

  private boolean isHit(String name) {
    return !faults.isEmpty() && faults.getLast().hits(name);
  }

  private @Nullable Object disturbed(
      String name, PortDisturbances.Possible how, InterceptedPort.Invocation call) {
    boolean fails = how.failure().isPresent() && (!how.mayBlock() || random.nextBoolean());
    boolean afterwards = random.nextBoolean();
    if (fails) {
      if (afterwards) {
        call.proceed();
      }
      return how.failure().orElseThrow().answer("disturbed call of " + name);
    }
    double factor = Math.pow(LONGEST_NANOS / SHORTEST_NANOS, random.nextDouble());
    Duration delay = Duration.ofNanos(Math.round(SHORTEST_NANOS * factor));
    if (!afterwards) {
      world.sleep(delay);
      return call.proceed();
    }
    Object answer = call.proceed();
    world.sleep(delay);
    return answer;
  }
}
