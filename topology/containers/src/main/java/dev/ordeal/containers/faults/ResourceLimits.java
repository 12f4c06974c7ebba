package dev.ordeal.containers.faults;

import com.github.dockerjava.api.command.UpdateContainerCmd;
import dev.ordeal.containers.engine.ContainerEngine;
import dev.ordeal.containers.engine.MemberContainer;
import dev.ordeal.environment.fault.Fault;
import dev.ordeal.environment.fault.LimitCpu;
import dev.ordeal.environment.fault.LimitMemory;
import dev.ordeal.environment.running.AppliedFault;
import dev.ordeal.environment.running.FaultUnavailable;
import dev.ordeal.environment.running.InjectedFault;
import dev.ordeal.environment.running.NoFaultTarget;
import dev.ordeal.live.machine.ExecAnswer;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Limits the control group of a member's container. A limit outlasts a restart of the member. */
final class ResourceLimits {
  private static final Duration LIMIT = Duration.ofSeconds(30);
  private static final long PERIOD_MICROS = 100_000;

  private final FaultContext context;
  private final Set<List<Object>> inForce = ConcurrentHashMap.newKeySet();

  ResourceLimits(FaultContext context) {
    this.context = context;
  }

  AppliedFault apply(LimitCpu fault) throws FaultUnavailable {
    MemberContainer member = target(fault);
    long quota = Math.round(fault.share() * PERIOD_MICROS);
    update(member).withCpuPeriod(PERIOD_MICROS).withCpuQuota(quota).exec();
    return applied(
        fault,
        () ->
            InjectedFault.effectIf(
                read(member, "cpu.max", "cpu/cpu.cfs_quota_us") == quota,
                "the kernel allows " + quota / 1000 + " ms of CPU time in 100 ms"),
        () -> update(member).withCpuQuota(-1L).exec());
  }

  AppliedFault apply(LimitMemory fault) throws IOException, FaultUnavailable {
    MemberContainer member = target(fault);
    long megabytes =
        (read(member, "memory.current", "memory/memory.usage_in_bytes") + fault.spareBytes()) >> 20;
    // The engine cannot remove a limit, only raise it.
    Long all = ContainerEngine.connect().client().infoCmd().exec().getMemTotal();
    update(member).withMemory(megabytes << 20).withMemorySwap(megabytes << 20).exec();
    return applied(
        fault,
        () ->
            InjectedFault.effectIf(
                read(member, "memory.max", "memory/memory.limit_in_bytes") == megabytes << 20,
                "the kernel allows " + megabytes + " MB"),
        () -> update(member).withMemory(all).withMemorySwap(all).exec());
  }

  private MemberContainer target(Fault.OnComponent fault) throws NoFaultTarget {
    MemberContainer member = context.machine(fault.component().host());
    if (!member.status().equals("running") || inForce.contains(key(fault))) {
      throw new NoFaultTarget(member.name() + " is not running, or has such a limit already");
    }
    return member;
  }

  private AppliedFault applied(Fault.OnComponent fault, InjectedFault.Check check, Runnable lift) {
    inForce.add(key(fault));
    return InjectedFault.lasting(
        context.world(),
        fault,
        "control group",
        check,
        () -> {
          lift.run();
          inForce.remove(key(fault));
          return "limit lifted";
        });
  }

  private static List<Object> key(Fault.OnComponent fault) {
    return List.of(fault.type(), fault.component());
  }

  private static UpdateContainerCmd update(MemberContainer member) {
    return ContainerEngine.connect().client().updateContainerCmd(member.id());
  }

  /** The first number in a file of the control group, by its names in the versions 2 and 1. */
  private static long read(MemberContainer member, String file, String oldFile) throws IOException {
    ExecAnswer answer =
        member.exec("root", LIMIT, "cat", "/sys/fs/cgroup/" + file, "/sys/fs/cgroup/" + oldFile);
    try {
      return Long.parseLong(answer.output().split("\\s", 2)[0]);
    } catch (NumberFormatException e) {
      throw new IOException("could not read the control group: " + answer.describe(), e);
    }
  }
}
