package dev.ordeal.live.faults;

import dev.ordeal.live.machine.Machine;
import dev.ordeal.names.NodeName;
import java.time.Duration;

/** Stops and starts a member's machine, and closes and opens its links with it. */
public record MemberLifecycle(MemberNetwork network, Machine machine) {
  public static MemberLifecycle of(FaultTargets context, NodeName member) {
    return new MemberLifecycle(context.network(), context.machine(member));
  }

  /** Sends SIGKILL to all its processes. */
  public void kill() {
    end(machine::kill);
  }

  /** Ends all its processes without disturbing other machines; it must be isolated already. */
  void powerOff() {
    end(machine::powerOff);
  }

  private void end(Runnable ending) {
    network.down(machine.name());
    try {
      ending.run();
    } catch (RuntimeException e) {
      network.up(machine.name());
      throw e;
    }
  }

  /**
   * Sends SIGTERM. The links close only after the clean stop, during which other members may still
   * need to connect.
   */
  void stop(Duration limit) {
    machine.stop(limit);
    network.down(machine.name());
  }

  /** Starts it again, whatever ended it. */
  public String start() {
    network.starting(machine.name());
    machine.start();
    network.up(machine.name());
    return "started";
  }
}
