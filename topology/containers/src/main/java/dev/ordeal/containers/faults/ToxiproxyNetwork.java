package dev.ordeal.containers.faults;

import dev.ordeal.environment.Link;
import dev.ordeal.environment.fault.Cut;
import dev.ordeal.environment.fault.Fault;
import dev.ordeal.environment.fault.Reset;
import dev.ordeal.environment.fault.Slice;
import dev.ordeal.environment.fault.Slow;
import dev.ordeal.environment.fault.Throttle;
import dev.ordeal.environment.running.AppliedFault;
import dev.ordeal.environment.running.FaultUnavailable;
import dev.ordeal.environment.running.InjectedFault;
import dev.ordeal.live.faults.MemberNetwork;
import dev.ordeal.names.NodeName;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** The network of containers: Toxiproxy's links, and the packet filter in front of them. */
record ToxiproxyNetwork(FaultContext context) implements MemberNetwork {
  @Override
  public AppliedFault disturb(Fault.OnLinks fault) throws IOException, FaultUnavailable {
    return switch (fault) {
      case Cut cut -> Cutting.apply(context, cut);
      case Slow slow -> ToxicFaults.slow(context, slow);
      case Throttle throttle -> ToxicFaults.throttle(context, throttle);
      case Reset reset -> Resetting.apply(context, reset);
      case Slice slice -> ToxicFaults.slice(context, slice);
    };
  }

  @Override
  public Isolation isolate(NodeName member) throws IOException, FaultUnavailable {
    String name = member.value();
    List<Link> links =
        context.addresses().links().stream()
            .filter(link -> link.source().equals(name) || link.destination().equals(name))
            .toList();
    List<Link> towards = links.stream().filter(link -> link.destination().equals(name)).toList();
    Cutting.Interruption silence =
        Cutting.drop(context, links.stream().map(link -> new Cut.Flow(link, true, true)).toList());
    NetworkPlug plug = context.plug().apply(member);
    var isolation =
        new Isolation() {
          @Override
          public Optional<String> observe() throws IOException {
            return LinkCheck.all(context, towards, silence.response(), "no answer");
          }

          @Override
          public String end(InjectedFault.Healing start) throws IOException {
            plug.insert();
            return start.heal() + "; " + silence.end().heal();
          }
        };
    try {
      plug.pull();
    } catch (IOException | RuntimeException e) {
      isolation.end(() -> "");
      throw e;
    }
    return isolation;
  }

  @Override
  public void down(NodeName member) {
    context.links().down(List.of(member));
    context.virtualAddress().down(member);
  }

  @Override
  public void up(NodeName member) {
    context.links().up(List.of(member));
    context.virtualAddress().up(member);
  }

  @Override
  public void starting(NodeName member) {
    context.virtualAddress().starting(member);
  }
}
