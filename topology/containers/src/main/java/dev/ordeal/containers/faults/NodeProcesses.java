package dev.ordeal.containers.faults;

import dev.ordeal.containers.engine.MemberContainer;
import dev.ordeal.environment.Component;
import dev.ordeal.environment.running.NoFaultTarget;
import dev.ordeal.live.faults.Processes;
import dev.ordeal.live.machine.ExecAnswer;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** The processes of a node of Ordeal's own images, whose scripts know them. */
public record NodeProcesses(MemberContainer node) implements Processes {
  private static final Duration LIMIT = Duration.ofSeconds(20);
  private static final String USER = "postgres";

  @Override
  public String agent() throws NoFaultTarget {
    return processId("no agent runs", "agent-pid");
  }

  @Override
  public String server() throws NoFaultTarget {
    return processId("no server runs", "server-pid");
  }

  @Override
  public String guardian() throws NoFaultTarget {
    return processId("no guardian runs", "guardian-pid");
  }

  @Override
  public boolean runs(String pid) throws IOException {
    String script = "read -r _ _ state _ <\"/proc/$1/stat\"; echo \"${state:-Z}\"";
    return !checked(run("bash", "-c", script, "runs", pid)).output().strip().equals("Z");
  }

  @Override
  public String state(String pid) throws IOException {
    String script = "read -r _ _ state _ <\"/proc/$1/stat\" && echo \"$state\"";
    return checked(node.exec(USER, LIMIT, "bash", "-c", script, "state", pid)).output().strip();
  }

  @Override
  public void signal(String name, String pid) throws IOException {
    checked(node.exec(USER, LIMIT, "bash", "-c", "kill -\"$1\" \"$2\"", "signal", name, pid));
  }

  @Override
  public void signalServer(String name, String postmaster) throws IOException {
    checked(run(ServerSignal.command(name, postmaster)));
  }

  @Override
  public void stopServer() throws IOException {
    checked(
        node.exec(
            USER,
            LIMIT,
            "bash",
            "-c",
            "pg_ctl stop --pgdata=\"$PGDATA\" --mode=fast --no-wait --silent"));
  }

  @Override
  public String startAgent() {
    node.execDetached(USER, "start-agent");
    return "agent started";
  }

  @Override
  public Restartable daemon(Component.Daemon.Program program) throws NoFaultTarget {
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
          checked(run("sh", "-c", find + " || " + start));
        });
  }

  ExecAnswer run(String... command) {
    return node.exec(USER, LIMIT, command);
  }

  private String processId(String problem, String... command) throws NoFaultTarget {
    if (!node.status().equals("running")) {
      throw new NoFaultTarget(problem + " in " + node.name() + ", which is " + node.status());
    }
    ExecAnswer answer = node.exec(USER, LIMIT, command);
    if (!answer.ok()) {
      throw new NoFaultTarget(problem + " in " + node.name());
    }
    return List.of(answer.output().strip().split("\\s+", -1)).getFirst();
  }

  private static ExecAnswer checked(ExecAnswer answer) throws IOException {
    if (!answer.ok()) {
      throw new IOException(answer.describe());
    }
    return answer;
  }
}
