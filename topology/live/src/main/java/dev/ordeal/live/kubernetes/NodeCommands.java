package dev.ordeal.live.kubernetes;

import dev.ordeal.environment.plan.DrillFault;
import dev.ordeal.live.existing.DrillActions;
import dev.ordeal.live.existing.FaultOrder;
import dev.ordeal.live.existing.LocalCommands;
import dev.ordeal.live.existing.UndoJournal;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Runs the user's commands for the node of a member.
 *
 * @param observer the pod of the Job, while one runs
 */
record NodeCommands(
    Supplier<PodCluster> cluster,
    JobSettings settings,
    DrillFault kind,
    Supplier<Pod> observer,
    UndoJournal journal)
    implements PodFault {
  @Override
  public Optional<String> refusal() {
    return Optional.empty();
  }

  @Override
  public UndoJournal.Entry entry(FaultOrder order) throws IOException {
    String node = cluster.get().member(order.member()).getSpec().getNodeName();
    if (node.equals(observer.get().getSpec().getNodeName())) {
      throw new IOException(
          "Ordeal's Job runs on its node " + node + " too; the Job needs a node without a member");
    }
    if (kind == DrillFault.ISOLATE) {
      PodFault.requireNoSidecar(observer.get());
    }
    return UndoJournal.Entry.of(order, false, node, List.of(observer.get().getStatus().getPodIP()));
  }

  @Override
  public DrillActions.Caused cause(UndoJournal.Entry entry) throws IOException {
    commands(entry).armTimer(scripts().undo(), journal.file(entry));
    commands(entry).run(scripts().run());
    return new DrillActions.Caused(LocalCommands.MEANS, Optional.empty(), Optional.empty());
  }

  @Override
  public void end(UndoJournal.Entry entry) throws IOException {
    commands(entry).run(scripts().undo());
  }

  private LocalCommands.Scripts scripts() throws IOException {
    return Optional.ofNullable(settings.own().get(kind))
        .orElseThrow(() -> new IOException("the environment file no longer has its command"));
  }

  private LocalCommands commands(UndoJournal.Entry entry) {
    Map<String, String> variables = LocalCommands.variables(entry, settings.deadline());
    variables.put("ORDEAL_OBSERVER", entry.peers().getFirst());
    variables.put("ORDEAL_CLIENT_PORTS", ClientPorts.RANGE);
    return new LocalCommands(settings.file(), variables, settings.limit());
  }
}
