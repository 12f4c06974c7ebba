package dev.ordeal.containers.faults;

import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.Link;
import dev.ordeal.environment.fault.Cut;
import dev.ordeal.live.machine.Parallel;
import dev.ordeal.names.NodeName;
import dev.ordeal.promises.Capability;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.stream.Stream;

/**
 * Extends a network cut in the copy of a Compose project to traffic that does not pass Toxiproxy:
 * UDP, and traffic with services that are not members.
 */
record DatagramCut(FaultContext context, String holder, List<Cut.Flow> flows) {
  private interface Change {
    void apply(NetworkPlug plug) throws IOException;
  }

  /** {@code cut} with the datagrams dropped too; if that fails, {@code cut} is healed. */
  static Cutting.Interruption extend(
      FaultContext context, List<Cut.Flow> flows, Cutting.Interruption cut) throws IOException {
    if (context.plan().offers(Capability.KNOWN_CONNECTIONS)) {
      return cut;
    }
    var datagrams = new DatagramCut(context, context.uniqueName("cut"), flows);
    var both =
        new Cutting.Interruption(
            cut.means(),
            cut.response(),
            cut.effect(),
            () -> {
              String healed = cut.end().heal();
              datagrams.atBothEnds(plug -> plug.passDatagrams(datagrams.holder, flows));
              return healed;
            });
    try {
      datagrams.atBothEnds(plug -> plug.dropDatagrams(datagrams.holder, flows));
    } catch (IOException e) {
      both.end().heal();
      throw e;
    }
    return both;
  }

  private void atBothEnds(Change change) throws IOException {
    List<NodeName> members =
        flows.stream()
            .flatMap(flow -> Stream.of(flow.link().source(), flow.link().destination()))
            .filter(end -> !end.equals(Link.CLIENTS))
            .distinct()
            .map(NodeName::new)
            .toList();
    try {
      Parallel.forEach(
          members,
          member -> {
            try {
              change.apply(context.plug().apply(member));
            } catch (IOException e) {
              throw new UncheckedIOException(e);
            }
          });
    } catch (EnvironmentFailed e) {
      throw new IOException("could not change the filter for UDP: " + e.getMessage(), e);
    }
  }
}
