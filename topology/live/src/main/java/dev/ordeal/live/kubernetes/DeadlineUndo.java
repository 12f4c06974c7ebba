package dev.ordeal.live.kubernetes;

import dev.ordeal.environment.plan.DrillFault;
import dev.ordeal.live.existing.LocalCommands;
import dev.ordeal.live.existing.UndoJournal;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** Ends a drain or restarts an operator at the deadline, in a process that outlives Ordeal. */
public final class DeadlineUndo {
  private static final String COMMAND =
      "\"$ORDEAL_JAVA\" -XX:TieredStopAtLevel=1 "
          + DeadlineUndo.class.getName()
          + " \"$ORDEAL_CLUSTER\" \"$record\"";

  private DeadlineUndo() {}

  /**
   * @param record exists until the fault has been undone
   */
  static void arm(
      ClusterAddress address, JobSettings settings, UndoJournal.Entry entry, Path record)
      throws IOException {
    Map<String, String> variables = LocalCommands.variables(entry, settings.deadline());
    variables.put(
        "ORDEAL_JAVA", Path.of(System.getProperty("java.home"), "bin", "java").toString());
    variables.put("CLASSPATH", System.getProperty("java.class.path"));
    variables.put("ORDEAL_CLUSTER", address.text());
    // KUBECONFIG and the class path may be relative to the working directory.
    new LocalCommands(Path.of("timer").toAbsolutePath(), variables, settings.limit())
        .armTimer(COMMAND, record);
  }

  /**
   * @param arguments the address of the cluster, and the file of a journal's entry
   */
  public static void main(String[] arguments) {
    UndoJournal.Entry entry = UndoJournal.Entry.read(Path.of(arguments[1]));
    try (var api = new ApiServer(ClusterAddress.parse(arguments[0]))) {
      if (entry.peers().getLast().equals(api.client.getMasterUrl().toString())) {
        end(api, entry);
      } else {
        throw new IllegalStateException("the context leads to another API server by now");
      }
    }
  }

  /** Whether nothing in the cluster ends that fault. */
  static boolean ends(DrillFault fault) {
    return fault == DrillFault.DRAIN || fault == DrillFault.STOP_OPERATOR;
  }

  static void end(ApiServer api, UndoJournal.Entry entry) {
    if (entry.fault().equals(Optional.of(DrillFault.DRAIN))) {
      NodeDraining.uncordon(api, entry);
    } else {
      new OperatorStopping(api, entry.host(), Duration.ZERO).end(entry);
    }
  }
}
