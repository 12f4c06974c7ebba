package dev.ordeal.live.operations;

import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.Wait;
import dev.ordeal.environment.running.Operation;
import dev.ordeal.environment.running.Probes;
import dev.ordeal.live.machine.ExecAnswer;
import dev.ordeal.live.machine.Machine;
import dev.ordeal.names.Lsn;
import dev.ordeal.names.NodeName;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Operates a cluster with repmgr's command line, as the user and with the files of repmgrd. */
public record RepmgrManager(World world, Probes probes, Function<NodeName, Machine> machines)
    implements HaManager {
  private static final Duration PROBE_LIMIT = Duration.ofSeconds(2);
  private static final Pattern SHUT_DOWN =
      Pattern.compile("--state=SHUTDOWN --last-checkpoint-lsn=(\\S+)");

  /** Prints the folder of repmgrd in /proc, and its user and group. */
  private static final String FIND =
      """
      for p in /proc/[0-9]*; do
        read -r name 2>/dev/null <"$p/comm" && [ "$name" = repmgrd ] && exec stat -c '%n %u:%g' "$p"
      done
      exit 1
      """;

  /** The output goes through a file, since a server that repmgr starts would keep a pipe open. */
  private static final String RUN =
      """
      p=$1; shift; cd -P "$p/cwd"; out=$(mktemp) || exit
      file=$(tr '\\0' '\\n' <"$p/cmdline" |
        sed -En '/^(-f|--config-file)$/{n;p;q;}; s/^(-f|--config-file=)//p')
      program=$(readlink "$p/exe")
      { cat "$p/environ"; printf '%s\\0' "${program%d}" ${file:+-f "$file"} "$@"; } |
        xargs -0 env >"$out" 2>&1
      status=$?; cat "$out"; rm "$out"; exit $status
      """;

  @Override
  public String means() {
    return "repmgr";
  }

  @Override
  public Optional<NodeName> leader(Duration limit) {
    return probes.cluster(limit).leader();
  }

  @Override
  public boolean isReady(NodeName node, Duration limit) {
    return find(node, limit).isPresent();
  }

  @Override
  public Answer perform(Operation operation, Duration limit) {
    if (!(operation instanceof Operation.Switchover(NodeName from, Optional<NodeName> wanted))) {
      return new Answer.OfCommand(false, "`" + operation.yamlName() + "` needs Patroni's REST API");
    }
    try {
      Repmgr primary = on(from, limit);
      NodeName to =
          wanted
              .or(() ->
                  probes.cluster(PROBE_LIMIT).streaming().stream()
                      .filter(node -> isReady(node, limit))
                      .findFirst())
              .orElseThrow(() -> new EnvironmentFailed("no standby with repmgrd is streaming"));
      String result = switchOver(primary, on(to, limit), limit);
      within(limit)
          .until(
              () -> leader(PROBE_LIMIT).equals(Optional.of(to)),
              "timed out waiting for " + to + " to be the primary");
      return new Answer.OfCommand(true, result);
    } catch (EnvironmentFailed e) {
      return new Answer.OfCommand(false, String.valueOf(e.getMessage()));
    }
  }

  /** repmgr's own command needs SSH between the nodes; without that, this takes the same steps. */
  private String switchOver(Repmgr primary, Repmgr standby, Duration limit) {
    ExecAnswer own = standby.attempt("standby", "switchover", "--siblings-follow");
    if (own.ok() || !own.output().contains("unable to connect via SSH")) {
      standby.require(own, "standby switchover");
      return "switched over to " + standby.name() + " by `repmgr standby switchover`";
    }
    String conninfo =
        standby.run("node", "status").replaceFirst("(?s).*?Conninfo: ([^\\n]*).*", "$1");
    standby.run("service", "pause");
    try {
      shutDown(primary, standby.name(), limit);
      standby.run("standby", "promote", "--siblings-follow");
      primary.run("node", "rejoin", "--dbname", conninfo);
    } catch (EnvironmentFailed e) {
      standby.attempt("service", "unpause");
      throw e;
    }
    standby.run("service", "unpause");
    return "switched over to " + standby.name() + " step by step, since the nodes have no SSH";
  }

  /** Starts the primary again unless {@code standby} gets all of its WAL. */
  private void shutDown(Repmgr primary, NodeName standby, Duration limit) {
    primary.run("node", "service", "--action=stop", "--checkpoint");
    try {
      Matcher state = SHUT_DOWN.matcher("");
      within(limit)
          .until(
              () -> state.reset(primary.run("node", "status", "--is-shutdown-cleanly")).find(),
              "timed out waiting for a clean shutdown of " + primary.name());
      Lsn last = Lsn.parse(state.group(1));
      within(limit)
          .until(
              () ->
                  probes
                      .server(standby, PROBE_LIMIT)
                      .lsn()
                      .filter(at -> at.compareTo(last) > 0)
                      .isPresent(),
              "timed out waiting for " + standby + " to replay the shutdown checkpoint");
    } catch (EnvironmentFailed e) {
      primary.attempt("node", "service", "--action=start");
      throw e;
    }
  }

  private Wait within(Duration limit) {
    return new Wait(world, world.monotonic().plus(limit));
  }

  private Repmgr on(NodeName node, Duration limit) {
    return find(node, limit)
        .orElseThrow(() ->
            new EnvironmentFailed(node + " runs neither an agent with a REST API nor repmgrd"));
  }

  private Optional<Repmgr> find(NodeName node, Duration limit) {
    Machine machine = machines.apply(node);
    if (!machine.status().equals("running")) {
      return Optional.empty();
    }
    ExecAnswer found = machine.exec("root", limit, "sh", "-c", FIND);
    String[] words = found.output().strip().split(" ", 2);
    return found.ok()
        ? Optional.of(new Repmgr(machine, words[0], words[1], limit))
        : Optional.empty();
  }

  /** The command line on one node; {@code process} is the folder of its repmgrd in /proc. */
  private record Repmgr(Machine machine, String process, String user, Duration limit) {
    NodeName name() {
      return machine.name();
    }

    ExecAnswer attempt(String... arguments) {
      if (!machine.status().equals("running")) {
        throw new EnvironmentFailed(name() + " has stopped during the switchover");
      }
      List<String> command = new ArrayList<>(List.of("sh", "-c", RUN, "repmgr", process));
      command.addAll(List.of(arguments));
      return machine.exec(user, limit, command.toArray(String[]::new));
    }

    String run(String... arguments) {
      return require(attempt(arguments), arguments[0] + " " + arguments[1]);
    }

    String require(ExecAnswer answer, String command) {
      if (!answer.ok()) {
        String error =
            answer
                .output()
                .lines()
                .filter(line -> line.contains("ERROR"))
                .findFirst()
                .orElseGet(answer::describe);
        throw new EnvironmentFailed(
            "`repmgr %s` failed on %s: %s".formatted(command, name(), error));
      }
      return answer.output();
    }
  }
}
