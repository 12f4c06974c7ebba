package dev.ordeal.containers.faults;

import dev.ordeal.containers.engine.MemberContainer;
import dev.ordeal.environment.Component;
import dev.ordeal.environment.running.NoFaultTarget;
import dev.ordeal.live.faults.Processes;
import dev.ordeal.live.machine.ExecAnswer;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/**
 * Finds and signals the agent, server and guardian in a node of Ordeal's own images, by the scripts
 * of these images.
 */
public record NodeProcesses(MemberContainer node) implements Processes {
  private static final Duration LIMIT = Duration.ofSeconds(20);
  private static final String USER = "postgres";

  @Override
  public String agent() throws IOException, NoFaultTarget {
    return processId("no agent runs", "agent-pid");
  }

  @Override
  public String server() throws IOException, NoFaultTarget {
    return processId("no server runs", "server-pid");
  }

  /** Only the image of the reference agent has the script. */
  @Override
  public String guardian() throws IOException, NoFaultTarget {
    return processId(
        "no guardian runs", "bash", "-c", "type guardian-pid &>/dev/null && exec guardian-pid");
  }

  @Override
  public boolean runs(String pid) throws IOException {
    String script = "read -r _ _ state _ 2>/dev/null <\"/proc/$1/stat\"; echo \"${state:-Z}\"";
    return !runQuickly("bash", "-c", script, "runs", pid).checkedOutput().strip().equals("Z");
  }

  @Override
  public String state(String pid) throws IOException {
    String script = "read -r _ _ state _ <\"/proc/$1/stat\" && echo \"$state\"";
    return runQuickly("bash", "-c", script, "state", pid).checkedOutput().strip();
  }

  @Override
  public void signal(String name, String pid) throws IOException {
    runQuickly("bash", "-c", "kill -\"$1\" \"$2\"", "signal", name, pid).checkedOutput();
  }

  @Override
  public void signalServer(String name, String postmaster) throws IOException {
    runQuickly(ServerSignal.command(name, postmaster)).checkedOutput();
  }

  @Override
  public String startAgent() {
    node.execDetached(USER, "start-agent");
    return "agent started";
  }

  @Override
  public Restartable daemon(Component.Daemon.Program program) throws IOException, NoFaultTarget {
    boolean isPooler = program == Component.Daemon.Program.POOLER;
    String name = isPooler ? "pgbouncer" : "consul";
    String find = "grep -slx " + name + " /proc/[0-9]*/comm | grep -o '[0-9]*'";
    String start = isPooler ? "start-pooler" : "consul-node --client-agent";
    return new Restartable(
        processId("no " + name + " runs", "sh", "-c", find),
        () -> {
          if (node.status().equals("exited")) {
            return;
          }
          if (node.status().equals("paused")) {
            throw new IOException(node.name() + " is paused");
          }
          run("sh", "-c", find + " || " + start).checkedOutput();
        });
  }

  ExecAnswer run(String... command) {
    return node.exec(USER, LIMIT, command);
  }

  /**
   * For a signal and the check of its effect: the engine's work for a command would lengthen the
   * outage. The engine still reports a container that does not run.
   */
  private ExecAnswer runQuickly(String... command) throws IOException {
    return node.status().equals("running") ? node.execInShell(USER, LIMIT, command) : run(command);
  }

  /**
   * @param command prints the process IDs, or exits with 1 and no message if there is none
   */
  private String processId(String problem, String... command) throws IOException, NoFaultTarget {
    requireRunning(problem);
    ExecAnswer answer = run(command);
    if (answer.exitCode() == 1 && answer.errors().isBlank()) {
      throw new NoFaultTarget(problem + " in " + node.name());
    }
    if (!answer.ok()) {
      // The command ends with its container.
      requireRunning(problem);
    }
    return List.of(answer.checkedOutput().strip().split("\\s+", -1)).getFirst();
  }

  private void requireRunning(String problem) throws NoFaultTarget {
    String status = node.status();
    if (!status.equals("running")) {
      throw new NoFaultTarget(problem + " in " + node.name() + ", which is " + status);
    }
  }
}
