package dev.ordeal.containers.faults;

import com.github.dockerjava.api.exception.DockerException;
import dev.ordeal.containers.faults.LinkCheck.Response;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.Link;
import dev.ordeal.environment.fault.Cut;
import dev.ordeal.environment.fault.PowerOff;
import dev.ordeal.environment.running.AppliedFault;
import dev.ordeal.environment.running.FaultUnavailable;
import dev.ordeal.environment.running.InjectedFault;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Drops every packet on the member's links first, so that its peers do not see their connections
 * close, and then sends SIGKILL.
 */
final class PoweringOff {
  private PoweringOff() {}

  static AppliedFault apply(FaultContext context, PowerOff fault)
      throws IOException, FaultUnavailable {
    String node = fault.node().value();
    List<Cut.Flow> flows =
        context.addresses().links().stream()
            .filter(link -> link.source().equals(node) || link.destination().equals(node))
            .map(link -> new Cut.Flow(link, true, true))
            .toList();
    Cutting.Interruption silence = Cutting.drop(context, flows);
    MemberLifecycle life = MemberLifecycle.of(context, fault.node());
    NetworkPlug plug = context.plug().apply(fault.node());
    try {
      plug.pull();
      life.kill();
    } catch (DockerException | EnvironmentFailed | IOException e) {
      plug.insert();
      silence.end().heal();
      throw e;
    }
    List<Link> towards =
        flows.stream().map(Cut.Flow::link).filter(link -> link.destination().equals(node)).toList();
    return InjectedFault.lasting(
        context.world(),
        fault,
        silence.means() + ", then SIGKILL",
        () ->
            life.container().status().equals("exited")
                ? LinkCheck.all(context, towards, Response.SILENT, "container killed, no answer")
                : Optional.empty(),
        () -> {
          plug.insert();
          context.probes().disconnect(fault.node());
          return life.start() + "; " + silence.end().heal();
        });
  }
}
