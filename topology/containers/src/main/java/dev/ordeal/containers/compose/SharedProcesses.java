package dev.ordeal.containers.compose;

import com.github.dockerjava.api.exception.DockerException;
import dev.ordeal.containers.engine.MemberContainer;
import dev.ordeal.containers.engine.ProcessStates;
import dev.ordeal.containers.faults.ServerSignal;
import dev.ordeal.environment.running.NoFaultTarget;
import dev.ordeal.live.faults.Processes;
import dev.ordeal.live.machine.ExecAnswer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * The processes of a node, identified by their command lines from a container that shares their
 * namespace.
 *
 * @param helper that container; it ends with the node's and is started again when needed
 * @param beforeCrash removes what would end with a network namespace of its own
 */
record SharedProcesses(MemberContainer node, MemberContainer helper, Runnable beforeCrash)
    implements Processes {
  private static final Duration LIMIT = Duration.ofSeconds(20);
  private static final String FIRST = "1";
  private static final int LISTINGS = 4;

  @Override
  public String agent() throws IOException, NoFaultTarget {
    return table()
        .agent()
        .orElseThrow(() ->
            new NoFaultTarget(
                "found no process of Patroni or another known agent in " + node.name()))
        .pid();
  }

  @Override
  public String server() throws IOException, NoFaultTarget {
    return table()
        .server()
        .orElseThrow(() -> new NoFaultTarget("PostgreSQL is not running in " + node.name()))
        .pid();
  }

  @Override
  public String guardian() throws NoFaultTarget {
    throw new NoFaultTarget(
        node.name() + " has no guardian process; only the reference agent has one");
  }

  @Override
  public boolean runs(String pid) throws IOException {
    if (!List.of("running", "paused").contains(node.status())) {
      return false;
    }
    return ProcessTable.parse(output("bash", "-c", ProcessTable.SCRIPT)).find(pid).isPresent();
  }

  @Override
  public String state(String pid) throws IOException {
    return table()
        .find(pid)
        .orElseThrow(() -> new IOException("process " + pid + " has ended"))
        .state();
  }

  /** The first process of a namespace ignores SIGKILL unless it comes from outside. */
  @Override
  public void signal(String name, String pid) throws IOException {
    if (name.equals("KILL") && pid.equals(FIRST)) {
      beforeCrash.run();
      node.crash();
    } else {
      output("bash", "-c", "kill -\"$1\" \"$2\"", "signal", name, pid);
    }
  }

  @Override
  public void signalServer(String name, String postmaster) throws IOException {
    if (name.equals("KILL") && postmaster.equals(FIRST)) {
      signal(name, postmaster);
    } else {
      output(ServerSignal.command(name, postmaster));
    }
  }

  /**
   * Restarts the container, since only it knows how to start its agent, unless the agent is already
   * running again.
   */
  @Override
  public String startAgent() throws IOException {
    if (isUp() && table().agent().isPresent()) {
      return "the container had already restarted the agent";
    }
    if (isUp()) {
      node.kill();
    }
    node.start();
    return "container started";
  }

  /** Writes the states of the node's processes; the helper has ended if the node was restarted. */
  void writeStates(Path folder) {
    try {
      if (isUp()) {
        helper.start();
      }
    } catch (DockerException ended) {
      // The node has just ended, which the file then says.
    }
    ProcessStates.write(node.name(), helper, folder);
  }

  private boolean isUp() {
    return node.status().equals("running");
  }

  private String output(String... command) throws IOException {
    try {
      return exec(command).checkedOutput();
    } catch (DockerException e) {
      throw new IOException("could not run a command in " + node.name() + ": " + e.getMessage(), e);
    }
  }

  /**
   * Empty if the node does not run. The listing is killed when the node's container exits, and the
   * engine reports that exit only afterwards, so a failed listing is repeated.
   */
  private ProcessTable table() throws IOException {
    for (int attempt = 1; isUp(); attempt++) {
      try {
        return ProcessTable.parse(output("bash", "-c", ProcessTable.SCRIPT));
      } catch (IOException e) {
        if (attempt == LISTINGS) {
          throw e;
        }
      }
    }
    return new ProcessTable(List.of());
  }

  private ExecAnswer exec(String... command) {
    try {
      return helper.exec("root", LIMIT, command);
    } catch (DockerException ended) {
      helper.start();
      return helper.exec("root", LIMIT, command);
    }
  }
}
