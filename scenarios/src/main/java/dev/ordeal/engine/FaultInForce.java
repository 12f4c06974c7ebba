package dev.ordeal.engine;

import dev.ordeal.environment.Component;
import dev.ordeal.environment.fault.Kill;
import dev.ordeal.environment.fault.Pause;
import dev.ordeal.environment.fault.PowerOff;
import dev.ordeal.environment.fault.Stop;
import dev.ordeal.environment.running.AppliedFault;
import dev.ordeal.names.NodeName;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/** An applied fault and the state of its effect check and healing. */
final class FaultInForce {
  private final int id;
  private final AppliedFault applied;
  private final List<String> members;
  private final AtomicBoolean claimed = new AtomicBoolean();
  private final long sinceNs;
  private final AtomicBoolean effectSeen = new AtomicBoolean();
  private volatile boolean effectCheckOver;
  private volatile boolean ended;

  FaultInForce(int id, AppliedFault applied, List<String> members, long sinceNs) {
    this.id = id;
    this.applied = applied;
    this.members = List.copyOf(members);
    this.sinceNs = sinceNs;
  }

  int id() {
    return id;
  }

  AppliedFault applied() {
    return applied;
  }

  long sinceNs() {
    return sinceNs;
  }

  boolean affects(List<String> names) {
    return members.stream().anyMatch(names::contains);
  }

  /** Whether the whole node is off, killed, stopped or paused, or its agent is paused. */
  boolean halts(NodeName node) {
    var whole = new Component.Node(node);
    return switch (applied.fault()) {
      case PowerOff off -> off.node().equals(node);
      case Kill kill -> kill.component().equals(whole);
      case Stop stop -> stop.component().equals(whole);
      case Pause pause -> List.of(whole, new Component.Agent(node)).contains(pause.component());
      default -> false;
    };
  }

  /** Claims the healing for the caller; true only for the first call. */
  boolean claim() {
    return claimed.compareAndSet(false, true);
  }

  boolean isClaimed() {
    return claimed.get();
  }

  /** Notes that an effect was observed; true only for the first call. */
  boolean confirmEffect() {
    return effectSeen.compareAndSet(false, true);
  }

  boolean isEffectSeen() {
    return effectSeen.get();
  }

  /** Ends the check for an effect, whether or not one was observed. */
  void endEffectCheck() {
    effectCheckOver = true;
  }

  boolean isEffectCheckOver() {
    return effectCheckOver;
  }

  void end() {
    ended = true;
  }

  boolean hasEnded() {
    return ended;
  }
}
