package dev.ordeal.engine;

import dev.ordeal.engine.FaultMaker.Planned;
import dev.ordeal.environment.fault.ConfigureAgent;
import dev.ordeal.environment.fault.Fault;
import dev.ordeal.environment.fault.FaultType;
import dev.ordeal.environment.fault.SlowDisk;
import dev.ordeal.environment.fault.UserFault;
import dev.ordeal.environment.running.AppliedFault;
import dev.ordeal.environment.running.FaultUnavailable;
import dev.ordeal.environment.running.Faults;
import dev.ordeal.environment.running.NoDataVolume;
import dev.ordeal.environment.running.NoFaultTarget;
import dev.ordeal.evidence.Event.FaultMarked.Reason;
import dev.ordeal.evidence.FaultMark;
import dev.ordeal.world.Moment;
import dev.ordeal.world.Task;
import dev.ordeal.world.TaskGroup;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;

/**
 * Applies and heals faults, and records the marks of each: requested, applied, effect observed,
 * healed or failed.
 */
final class FaultInjector {
  private static final Duration EFFECT_LIMIT = Duration.ofSeconds(5);

  /** How long to check for an effect before healing a fault that has shown none yet. */
  private static final Duration LAST_EFFECT_CHECK = Duration.ofSeconds(2);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
  private static final Duration RELOAD_LIMIT = Duration.ofMinutes(1);
  private static final Duration HEAL_LIMIT = Duration.ofMinutes(2);
  private final World world;
  private final Faults faults;
  private final FaultMarks marks;
  private final boolean skipsMissingTargets;
  private final TaskGroup group;
  private final List<FaultInForce> all = new CopyOnWriteArrayList<>();
  private final Map<FaultInForce, Moment> ends = new ConcurrentHashMap<>();
  private final Map<FaultType, List<String>> latestTargets = new ConcurrentHashMap<>();

  /**
   * @param skipsMissingTargets whether a fault without a matching target is skipped; otherwise it
   *     counts as failed
   */
  FaultInjector(RunContext run, FaultMarks marks, boolean skipsMissingTargets) {
    this.skipsMissingTargets = skipsMissingTargets;
    this.world = run.world();
    this.faults = run.environment().faults();
    this.marks = marks;
    this.group = world.group("harm");
  }

  /** The members that the latest step with a fault of that type affected. */
  Optional<List<String>> targetsOfLatest(FaultType type) {
    return Optional.ofNullable(latestTargets.get(type));
  }

  /** Whether any fault so far, healed or not, affected the member. */
  boolean hasAffected(String member) {
    return all.stream().anyMatch(fault -> fault.affects(List.of(member)));
  }

  /** Applies the faults of one step in parallel; returns when each is in force or has failed. */
  void apply(List<Planned> planned, Optional<Duration> lasting) {
    apply(planned, lasting, faults);
  }

  /** The same for faults that {@code applier} applies instead of the environment. */
  void apply(List<Planned> planned, Optional<Duration> lasting, Faults applier) {
    List<Planned> skipped = new CopyOnWriteArrayList<>();
    if (planned.size() == 1) {
      apply(planned.getFirst(), lasting, applier, skipped);
    } else {
      List<Task> tasks = new ArrayList<>();
      for (Planned one : planned) {
        tasks.add(
            group.spawn(
                "apply " + one.fault().yamlName(), () -> apply(one, lasting, applier, skipped)));
      }
      tasks.forEach(task -> task.join(HEAL_LIMIT));
    }
    List<String> affected =
        planned.stream()
            .filter(one -> !skipped.contains(one))
            .flatMap(one -> one.members().stream())
            .toList();
    if (skipped.size() < planned.size()) {
      latestTargets.put(planned.getFirst().fault().type(), affected);
    }
  }

  private void apply(
      Planned planned, Optional<Duration> lasting, Faults applier, List<Planned> skipped) {
    Fault fault = planned.fault();
    int id = marks.next();
    marks.put(id, fault.yamlName(), fault.targets(), FaultMark.ASKED, "", "");
    AppliedFault applied;
    try {
      applied = applier.apply(fault);
    } catch (FaultUnavailable | RuntimeException failure) {
      boolean isSkipped = skipsMissingTargets && failure instanceof NoFaultTarget;
      marks.put(
          id,
          fault.yamlName(),
          fault.targets(),
          isSkipped ? FaultMark.HEALED : FaultMark.FAILED,
          "",
          (isSkipped ? "skipped: " : "could not be applied: ") + EvidenceText.of(failure),
          isSkipped
              ? Optional.of(Reason.SKIPPED)
              : Optional.of(Reason.NO_VOLUME)
                  .filter(_ -> failure.getCause() instanceof NoDataVolume));
      if (isSkipped) {
        skipped.add(planned);
      }
      return;
    }
    var inForce = new FaultInForce(id, applied, planned.members(), marks.nowNs());
    mark(inForce, FaultMark.APPLIED, "");
    all.add(inForce);
    group.spawn("watch " + fault.yamlName() + " " + id, () -> watch(inForce));
    lasting.ifPresent(time -> ends.put(inForce, world.monotonic().plus(time)));
    lasting.ifPresent(time ->
        group.spawn(
            "heal " + fault.yamlName() + " " + id,
            () -> {
              world.sleep(time);
              heal(inForce);
            }));
  }

  /** Checks whether the fault takes effect, and whether it ends by itself. */
  private void watch(FaultInForce fault) {
    if (!checkEffect(fault, effectLimit(fault)) && !fault.isClaimed()) {
      mark(fault, FaultMark.FAILED, "no effect was observed");
    }
    fault.endEffectCheck();
    while (fault.applied().inForce() && !fault.isClaimed()) {
      world.sleep(POLL_INTERVAL);
    }
    if (fault.claim()) {
      end(
          fault,
          fault.applied().fault() instanceof UserFault
              ? "its effects may remain"
              : "no longer in force",
          Optional.empty());
    }
  }

  /**
   * A slow disk shows only when a write has ended, which may take two fsync calls; an agent reloads
   * in its next cycle.
   */
  private static Duration effectLimit(FaultInForce fault) {
    return switch (fault.applied().fault()) {
      case SlowDisk slow -> EFFECT_LIMIT.plus(slow.fsync().multipliedBy(2));
      case ConfigureAgent _ -> RELOAD_LIMIT;
      default -> EFFECT_LIMIT;
    };
  }

  /** Whether an effect of the fault is observed, now or earlier. */
  private boolean checkEffect(FaultInForce fault, Duration limit) {
    Optional<String> seen = fault.applied().observeEffect(limit);
    if (seen.isPresent() && !fault.hasEnded() && fault.confirmEffect()) {
      mark(fault, FaultMark.SEEN_TO_BITE, seen.get());
    }
    return fault.isEffectSeen();
  }

  /**
   * Heals the selected faults in parallel and waits for them, including those that another task is
   * already healing.
   *
   * @return the number of selected faults
   */
  int heal(Predicate<FaultInForce> wanted) {
    List<FaultInForce> affected =
        all.stream().filter(fault -> !fault.hasEnded()).filter(wanted).toList();
    List<Task> tasks = new ArrayList<>();
    for (FaultInForce fault : affected) {
      tasks.add(group.spawn("heal " + fault.id(), () -> heal(fault)));
    }
    Moment deadline = world.monotonic().plus(HEAL_LIMIT);
    tasks.forEach(task -> task.join(deadline.since(world.monotonic())));
    while (!affected.stream().allMatch(FaultInForce::hasEnded)
        && world.monotonic().isBefore(deadline)) {
      world.sleep(POLL_INTERVAL);
    }
    affected.stream()
        .filter(fault -> !fault.hasEnded())
        .forEach(fault -> mark(fault, FaultMark.FAILED, "was not healed in time"));
    return affected.size();
  }

  /** Waits until the effect check of every fault so far is over. */
  void awaitEffectChecks() {
    Moment deadline = world.monotonic().plus(EFFECT_LIMIT.multipliedBy(2));
    while (!all.stream().allMatch(fault -> fault.isEffectCheckOver() || fault.hasEnded())
        && world.monotonic().isBefore(deadline)) {
      world.sleep(POLL_INTERVAL);
    }
  }

  /**
   * Waits until each fault with a {@code for} has lasted that long and is healed, or has ended
   * earlier.
   */
  void awaitDurations(RunInterruption interruption) {
    awaitEnds(interruption, _ -> true);
  }

  /** The same only for the faults whose time is over. */
  void awaitOverdue(RunInterruption interruption) {
    awaitEnds(interruption, end -> !world.monotonic().isBefore(end));
  }

  private void awaitEnds(RunInterruption interruption, Predicate<Moment> wanted) {
    for (FaultInForce fault : all) {
      Moment end = ends.get(fault);
      if (end != null && wanted.test(end)) {
        interruption.await(
            fault::hasEnded, POLL_INTERVAL, end.plus(HEAL_LIMIT).since(world.monotonic()));
      }
    }
  }

  /** The faults that can still be healed. */
  List<FaultInForce> inForce() {
    return all.stream().filter(fault -> !fault.hasEnded() && !fault.isClaimed()).toList();
  }

  int healAll() {
    return heal(fault -> true);
  }

  /** Ends all tasks; unhealed faults stay in force. */
  void close() {
    group.kill();
  }

  private void heal(FaultInForce fault) {
    if (!fault.claim()) {
      return;
    }
    String detail;
    Optional<Reason> reason;
    try {
      // Some effects end before the first check does, but leave traces that a second check finds.
      boolean seen = fault.isEffectSeen() || checkEffect(fault, LAST_EFFECT_CHECK);
      reason = fault.applied().healing();
      detail = fault.applied().heal();
      if (!seen) {
        mark(fault, FaultMark.FAILED, "healed before any effect was observed");
      }
    } catch (RuntimeException failure) {
      mark(fault, FaultMark.FAILED, "could not be healed: " + EvidenceText.of(failure));
      fault.end();
      return;
    }
    end(fault, detail, reason);
  }

  private void end(FaultInForce fault, String detail, Optional<Reason> reason) {
    fault.end();
    mark(fault, FaultMark.HEALED, detail, reason);
  }

  private void mark(FaultInForce fault, FaultMark mark, String detail) {
    mark(fault, mark, detail, Optional.empty());
  }

  private void mark(FaultInForce fault, FaultMark mark, String detail, Optional<Reason> reason) {
    AppliedFault applied = fault.applied();
    marks.put(
        fault.id(),
        applied.fault().yamlName(),
        applied.targets(),
        mark,
        applied.means(),
        detail,
        reason);
  }
}
