package dev.ordeal.live.existing;

import dev.ordeal.environment.configuration.WrittenAddress;
import dev.ordeal.environment.plan.DrillFault;
import dev.ordeal.world.TextFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs the command of a fault, and its undo. Values reach them only as variables. The SSH session
 * of a shipped fault stays open for the undo, because the fault may prevent a new login.
 */
final class FaultScript implements AutoCloseable {
  /** sudo would drop the variable that tells the script which connection to spare. */
  private static final String REMOTE =
      "sh -c 'if [ $(id -u) = 0 ]; then exec sh -s $SSH_CONNECTION; else exec sudo -n sh -s"
          + " $SSH_CONNECTION; fi'";

  private static final List<String> SSH_OPTIONS =
      List.of("-T", "-oBatchMode=yes", "-oConnectTimeout=10", "-oServerAliveInterval=5", "--");

  /** Ctrl-C reaches all processes of the terminal, and the undo follows it. */
  private static final List<String> SURVIVING =
      List.of("sh", "-c", "trap '' INT HUP; exec \"$@\"", "sh");

  private final ExistingPlan plan;
  private final DrillCommands commands;
  private final UndoJournal.Entry entry;
  private final DrillFault fault;
  private @Nullable Shell session;

  FaultScript(ExistingPlan plan, DrillCommands commands, UndoJournal.Entry entry) {
    this.plan = plan;
    this.commands = commands;
    this.entry = entry;
    this.fault = entry.fault().orElseThrow();
  }

  /**
   * @param record exists until the fault has been undone
   * @throws IOException with one line, if it fails or does not end in time
   */
  void apply(Path record) throws IOException {
    if (entry.shipped()) {
      Shell opened = logIn();
      session = opened;
      opened.run(shipped("apply"), commands.limit());
    } else {
      here().armTimer(own().undo(), record);
      here().run(own().run());
    }
  }

  void undo() throws IOException {
    if (!entry.shipped()) {
      here().run(own().undo());
    } else if (!undoInSession()) {
      try (Shell shell = logIn()) {
        shell.run(shipped("undo"), commands.limit());
      }
    }
  }

  private boolean undoInSession() {
    try (Shell kept = session) {
      if (kept != null) {
        kept.run(shipped("undo"), commands.limit());
      }
      return kept != null;
    } catch (IOException lost) {
      // A new login may succeed, or else reports the reason.
      return false;
    }
  }

  private LocalCommands.Scripts own() throws IOException {
    return Optional.ofNullable(commands.own().get(fault))
        .orElseThrow(() -> new IOException("the environment file no longer has its command"));
  }

  private Map<String, String> variables() {
    Map<String, String> variables = LocalCommands.variables(entry, commands.deadline());
    variables.put("ORDEAL_PEERS", String.join(" ", entry.peers()));
    return variables;
  }

  private LocalCommands here() {
    return new LocalCommands(commands.file(), variables(), commands.limit());
  }

  private Shell logIn() throws IOException {
    return new Shell(
        process(
            Stream.of(SURVIVING, commands.ssh(), SSH_OPTIONS, List.of(entry.host(), REMOTE))
                .flatMap(List::stream)
                .toList()));
  }

  private ProcessBuilder process(List<String> words) {
    return new ProcessBuilder(words).directory(commands.file().resolveSibling("").toFile());
  }

  private String shipped(String action) throws IOException {
    Map<String, String> variables = variables();
    variables.putAll(
        Map.of(
            "fault",
            fault.word(),
            "unit",
            commands.unit().replaceFirst("\\.service$", "") + ".service",
            "identifier",
            plan.systemIdentifier().orElse(""),
            "sensor_ports",
            Stream.ofNullable(plan.members().get(entry.member()))
                .flatMap(member ->
                    Stream.concat(Stream.of(member.postgresql()), member.restApi().stream()))
                .flatMap(address -> WrittenAddress.parse(address).stream())
                .map(address -> String.valueOf(address.getPort()))
                .collect(Collectors.joining(","))));
    var script = new StringBuilder();
    variables.forEach((name, value) ->
        script.append(name).append("='").append(value.replace("'", "'\\''")).append("'\n"));
    return script + TextFiles.resource(FaultScript.class, "systemd-fault.sh") + action;
  }

  @Override
  public void close() {
    if (session != null) {
      session.close();
    }
  }
}
