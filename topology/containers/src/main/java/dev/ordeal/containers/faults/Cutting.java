package dev.ordeal.containers.faults;

import dev.ordeal.containers.faults.LinkCheck.Response;
import dev.ordeal.containers.links.Toxics;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.Link;
import dev.ordeal.environment.fault.Cut;
import dev.ordeal.environment.running.AppliedFault;
import dev.ordeal.environment.running.FaultUnavailable;
import dev.ordeal.environment.running.InjectedFault;
import eu.rekawek.toxiproxy.model.ToxicDirection;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Cuts links: silence by dropped packets, refusal by disabled proxies, stall by a toxic that holds
 * data back.
 */
final class Cutting {
  /** Longer than any fault lasts. */
  private static final long HOUR_MILLIS = 3_600_000;

  /**
   * Links that are cut: how, the response of a new connection with its description, and the end.
   */
  record Interruption(String means, Response response, String effect, InjectedFault.Healing end) {}

  private Cutting() {}

  static AppliedFault apply(FaultContext context, Cut fault) throws IOException, FaultUnavailable {
    Interruption ofLinks =
        switch (fault.manner()) {
          case SILENCE -> drop(context, fault.flows());
          case STALL -> stall(context, fault.flows());
          case REFUSAL -> refuse(context, fault);
        };
    Interruption cut = DatagramCut.extend(context, fault.flows(), ofLinks);
    List<Link> links =
        fault.manner() == Cut.Manner.STALL
            ? LinkCheck.showingStall(context, fault.flows())
            : fault.links().stream().distinct().toList();
    return InjectedFault.lasting(
        context.world(),
        fault,
        cut.means(),
        () -> LinkCheck.all(context, links, cut.response(), cut.effect()),
        cut.end());
  }

  /** Drops all packets. */
  static Interruption drop(FaultContext context, List<Cut.Flow> flows)
      throws IOException, FaultUnavailable {
    Optional<String> obstacle = context.links().filter().obstacle();
    if (obstacle.isPresent()) {
      throw new FaultUnavailable(
          "the container engine's kernel cannot drop packets: "
              + obstacle.get()
              + "; use `by: refusal` or `by: stall`");
    }
    Object holder = new Object();
    context.links().filter().hold(holder, flows);
    InjectedFault.Healing end =
        () -> {
          context.links().filter().release(holder);
          context.virtualAddress().cut(holder, List.of());
          return "packets pass again";
        };
    try {
      context.virtualAddress().cut(holder, flows);
    } catch (EnvironmentFailed e) {
      end.heal();
      throw e;
    }
    return new Interruption("packet drop", Response.SILENT, "silence", end);
  }

  /** Holds all data back for an hour. None is lost, and connections are accepted. */
  private static Interruption stall(FaultContext context, List<Cut.Flow> flows) throws IOException {
    Toxics toxics = new Toxics(context.links(), context.uniqueName("stall"));
    Toxics.Kind hold = (list, name, direction) -> list.latency(name, direction, HOUR_MILLIS);
    for (Cut.Flow flow : flows) {
      if (flow.requests()) {
        toxics.add(flow.link(), ToxicDirection.UPSTREAM, hold);
      }
      if (flow.answers()) {
        toxics.add(flow.link(), ToxicDirection.DOWNSTREAM, hold);
      }
    }
    return new Interruption(
        "toxic latency 1 h", Response.STALLS, "accepted, no answer", toxics::remove);
  }

  private static Interruption refuse(FaultContext context, Cut fault)
      throws IOException, FaultUnavailable {
    if (fault.flows().stream().anyMatch(flow -> !flow.requests() || !flow.answers())) {
      throw new FaultUnavailable(
          "a one-way cut by refusal is not supported; cut both directions, or use `by: silence`");
    }
    Object holder = new Object();
    context.links().refusals().hold(holder, fault.links());
    return new Interruption(
        "disabled proxies",
        Response.REFUSES,
        "connection refused",
        () -> context.links().refusals().release(holder));
  }
}
