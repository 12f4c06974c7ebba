package dev.ordeal.environment.running;

import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.fault.Cut;
import dev.ordeal.environment.fault.Fault;
import dev.ordeal.world.Moment;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.World;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** An applied fault in either world, made of a check for its effect and a way to heal it. */
public final class InjectedFault implements AppliedFault {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

  private final World world;
  private final Fault fault;
  private final String means;
  private final Check check;
  private final Healing healing;
  private final BooleanSupplier active;
  private boolean healed;

  /** Describes the fault's effect; empty if there is none yet. It is short, and is repeated. */
  public interface Check {
    Optional<String> run() throws IOException;
  }

  /** Ends the fault and describes how. */
  public interface Healing {
    String heal() throws IOException;
  }

  /**
   * @param active false once the fault has ended by itself
   */
  public InjectedFault(
      World world,
      Fault fault,
      String means,
      Check check,
      Healing healing,
      BooleanSupplier active) {
    this.world = world;
    this.fault = fault;
    this.means = means;
    this.check = check;
    this.healing = healing;
    this.active = active;
  }

  /** A fault that stays in force until it is healed. */
  public static AppliedFault lasting(
      World world, Fault fault, String means, Check check, Healing healing) {
    return new InjectedFault(world, fault, means, check, healing, () -> true);
  }

  /** A fault that is over once applied; {@code repair} describes what repairs its effects. */
  public static AppliedFault momentary(
      World world, Fault fault, String means, Check check, String repair) {
    return new InjectedFault(world, fault, means, check, () -> repair, () -> false);
  }

  /** The result of a {@link Check}. */
  public static Optional<String> effectIf(boolean observed, String description) {
    return observed ? Optional.of(description) : Optional.empty();
  }

  @Override
  public Fault fault() {
    return fault;
  }

  @Override
  public List<String> targets() {
    return switch (fault) {
      case Fault.OnNode onNode -> List.of(onNode.node().value());
      case Cut cut -> cut.targets().stream().distinct().toList();
      default -> fault.targets();
    };
  }

  @Override
  public String means() {
    return means;
  }

  @Override
  public Optional<String> observeEffect(Duration limit) {
    Moment deadline = world.monotonic().plus(limit);
    while (true) {
      Optional<String> seen = checkOnce();
      if (seen.isPresent() || !world.monotonic().isBefore(deadline)) {
        return seen;
      }
      world.sleep(POLL_INTERVAL);
    }
  }

  private Optional<String> checkOnce() {
    try {
      return check.run();
    } catch (IOException | RuntimeException e) {
      // A call to a container can fail, and the next may succeed. In simulation it is a bug.
      if (e instanceof RuntimeException bug && world instanceof SimulatedWorld) {
        throw bug;
      }
      return Optional.empty();
    }
  }

  @Override
  public synchronized String heal() {
    if (healed) {
      return "healed before";
    }
    try {
      String description = healing.heal();
      healed = true;
      return description;
    } catch (IOException e) {
      throw new EnvironmentFailed("could not heal " + fault.yamlName() + ": " + e.getMessage(), e);
    }
  }

  @Override
  public synchronized boolean inForce() {
    return !healed && active.getAsBoolean();
  }
}
