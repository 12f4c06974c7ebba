package dev.ordeal.containers.faults;

import com.github.dockerjava.api.exception.DockerException;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.fault.BrokenDisk;
import dev.ordeal.environment.fault.ChangeAddress;
import dev.ordeal.environment.fault.ConfigureAgent;
import dev.ordeal.environment.fault.CutArchive;
import dev.ordeal.environment.fault.CutDns;
import dev.ordeal.environment.fault.DeleteKeys;
import dev.ordeal.environment.fault.DisturbCalls;
import dev.ordeal.environment.fault.ExpireCertificate;
import dev.ordeal.environment.fault.Fault;
import dev.ordeal.environment.fault.FillDisk;
import dev.ordeal.environment.fault.ForeignReceiver;
import dev.ordeal.environment.fault.Kill;
import dev.ordeal.environment.fault.LimitCpu;
import dev.ordeal.environment.fault.LimitMemory;
import dev.ordeal.environment.fault.Pause;
import dev.ordeal.environment.fault.PowerOff;
import dev.ordeal.environment.fault.PromoteServer;
import dev.ordeal.environment.fault.Restart;
import dev.ordeal.environment.fault.RevokeAccess;
import dev.ordeal.environment.fault.RevokeLease;
import dev.ordeal.environment.fault.RotateCertificate;
import dev.ordeal.environment.fault.Skew;
import dev.ordeal.environment.fault.SlowArchive;
import dev.ordeal.environment.fault.SlowDisk;
import dev.ordeal.environment.fault.Stop;
import dev.ordeal.environment.fault.StoreSnapshot;
import dev.ordeal.environment.fault.UserFault;
import dev.ordeal.environment.fault.Wipe;
import dev.ordeal.environment.fault.WriteKey;
import dev.ordeal.environment.running.AppliedFault;
import dev.ordeal.environment.running.FaultUnavailable;
import dev.ordeal.environment.running.Faults;
import dev.ordeal.live.faults.Killing;
import dev.ordeal.live.faults.Pausing;
import dev.ordeal.live.faults.PoweringOff;
import dev.ordeal.live.faults.Restarting;
import dev.ordeal.live.faults.ServerPromoting;
import dev.ordeal.live.faults.Stopping;
import dev.ordeal.promises.Capability;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Applies and heals faults in containers. */
public final class ContainerFaults implements Faults {
  private final FaultContext context;
  private final Wiping wiping;
  private final ResourceLimits limits;
  private final List<AppliedFault> applied = new ArrayList<>();

  public ContainerFaults(FaultContext context) {
    this.context = context;
    wiping = new Wiping(context);
    limits = new ResourceLimits(context);
  }

  @Override
  public AppliedFault apply(Fault fault) throws FaultUnavailable {
    Capability need = fault.type().need();
    if (!context.plan().offers(need)) {
      throw new FaultUnavailable(fault.yamlName() + " needs " + need.text() + "; " + need.hint());
    }
    try {
      AppliedFault result = dispatch(fault);
      synchronized (applied) {
        applied.add(result);
      }
      return result;
    } catch (IOException | DockerException | EnvironmentFailed | IllegalArgumentException e) {
      throw new FaultUnavailable(fault.yamlName() + ": " + e.getMessage(), e);
    }
  }

  private AppliedFault dispatch(Fault fault) throws IOException, FaultUnavailable {
    return switch (fault) {
      case PowerOff powerOff -> PoweringOff.apply(context, powerOff);
      case Kill kill -> Killing.apply(context, kill);
      case Stop stop -> Stopping.apply(context, stop);
      case Restart restart -> Restarting.apply(context, restart);
      case Pause pause -> Pausing.apply(context, pause);
      case Fault.OnLinks links -> context.network().disturb(links);
      case FillDisk fillDisk -> DiskFilling.apply(context, fillDisk);
      case SlowDisk slowDisk -> DiskSlowing.apply(context, slowDisk);
      case BrokenDisk broken -> DiskBreaking.apply(context, broken);
      case LimitCpu cpu -> limits.apply(cpu);
      case LimitMemory memory -> limits.apply(memory);
      case ForeignReceiver receiver -> ForeignReceiving.apply(context, receiver);
      case Fault.OnKubernetes _ -> throw new FaultUnavailable("it needs a cluster on Kubernetes");
      case CutDns dns -> DnsFaults.hide(context, dns);
      case ChangeAddress change -> DnsFaults.move(context, change);
      case ConfigureAgent configure -> AgentConfiguring.apply(context, configure);
      case Skew skew -> ClockSkewing.apply(context, skew);
      case PromoteServer promote -> ServerPromoting.apply(context, promote);
      case RevokeLease revoke -> LeaseRevoking.apply(context, revoke);
      case DeleteKeys delete -> KeyFaults.delete(context, delete);
      case WriteKey write -> KeyFaults.write(context, write);
      case ExpireCertificate expire -> CertificateReplacing.expire(context, expire);
      case RotateCertificate rotate -> CertificateReplacing.rotate(context, rotate);
      case Wipe wipe -> wiping.apply(wipe);
      case CutArchive cut -> ArchiveFaults.apply(context, cut, cut.hangs() ? "hang" : "fail");
      case SlowArchive slow ->
          ArchiveFaults.apply(context, slow, Double.toString(slow.delay().toMillis() / 1000.0));
      case DisturbCalls _, StoreSnapshot _ ->
          throw new FaultUnavailable("`" + fault.yamlName() + "` works only in simulation");
      case UserFault _ -> throw new IllegalArgumentException("only the engine knows its command");
      case RevokeAccess revoke -> AccessRevoking.apply(context, revoke);
    };
  }

  /** Heals all faults, the latest first; one that cannot be healed does not prevent the others. */
  public void healAll() {
    List<AppliedFault> latestFirst;
    synchronized (applied) {
      // A wiped store member can only return once the others are back.
      latestFirst =
          applied.reversed().stream()
              .sorted(Comparator.comparing(each -> each.fault() instanceof Wipe))
              .toList();
      applied.clear();
    }
    List<String> problems = new ArrayList<>();
    for (AppliedFault fault : latestFirst) {
      try {
        fault.heal();
      } catch (DockerException | EnvironmentFailed e) {
        problems.add(fault.fault().yamlName() + ": " + e.getMessage());
      }
    }
    if (!problems.isEmpty()) {
      throw new EnvironmentFailed(
          "could not heal faults: " + String.join("; ", problems) + "; start a new environment");
    }
  }
}
