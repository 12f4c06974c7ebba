package dev.ordeal.containers.faults;

import dev.ordeal.containers.addresses.Ipv4Range;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.fault.ConfigureAgent;
import dev.ordeal.environment.plan.DynamicConfiguration;
import dev.ordeal.environment.running.AppliedFault;
import dev.ordeal.environment.running.FaultUnavailable;
import dev.ordeal.environment.running.InjectedFault;
import dev.ordeal.live.probes.StoreProbes;
import dev.ordeal.world.Moment;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Adds a file to the folder from which an agent reads its configuration, and sends it SIGHUP. */
final class AgentConfiguring {
  private static final Duration LIMIT = Duration.ofSeconds(20);
  private static final JsonMapper JSON = JsonMapper.shared();

  /** The agent reads the files in the order of their names. */
  private static final AtomicInteger FILES = new AtomicInteger();

  private AgentConfiguring() {}

  static AppliedFault apply(FaultContext context, ConfigureAgent fault)
      throws IOException, FaultUnavailable {
    var processes = new NodeProcesses(context.machine(fault.node()));
    String agent = processes.agent();
    ObjectNode settings = JSON.createObjectNode();
    fault
        .settings()
        .forEach((key, value) ->
            settings.set(key, JSON.valueToTree(DynamicConfiguration.scalar(value))));
    if (settings.at("/postgresql/pg_hba") instanceof ArrayNode lines) {
      String sensors = Ipv4Range.parse(context.addresses().toxiproxy() + "/24").address(1);
      lines.insert(0, "host all all " + sensors + "/32 scram-sha-256");
    }
    String file = "/run/ordeal/patroni/3-%09d.yml".formatted(FILES.incrementAndGet());
    String memberKey = context.agentKeys().prefix() + "members/" + fault.node();
    processes.node().write(file, settings.toString());
    context.repeatUntilDone(LIMIT, () -> reload(processes));
    // Patroni acts on the signal in its next cycle.
    Moment reloaded = context.world().monotonic().plus(context.plan().agent().loopWait());
    return InjectedFault.lasting(
        context.world(),
        fault,
        "a file and SIGHUP",
        () ->
            InjectedFault.effectIf(
                context.world().monotonic().isAfter(reloaded)
                    && isWritten(processes, settings.path("postgresql"))
                    && hasTags(context, memberKey, settings.path("tags"))
                    && processes.runs(agent),
                "the agent runs, and has applied any pg_hba, parameters and tags"),
        () -> {
          processes.node().write(file, "{}");
          context.repeatUntilDone(LIMIT, () -> reload(processes));
          return "the settings are removed";
        });
  }

  /** Until it has installed its handler, SIGHUP would end an agent. */
  private static void reload(NodeProcesses processes) throws IOException {
    String status = processes.node().status();
    if (status.equals("paused")
        || (status.equals("running")
            && !processes
                .run(
                    "bash",
                    "-c",
                    "pid=$(agent-pid) || exit 0; : </dev/tcp/127.0.0.1/"
                        + ServicePorts.REST
                        + " && kill -HUP $pid")
                .ok())) {
      throw new IOException("the agent of " + processes.node().name() + " cannot reload");
    }
  }

  private static boolean isWritten(NodeProcesses processes, JsonNode postgresql) {
    List<String> lines =
        processes
            .run("sh", "-c", "cd $PGDATA && cat pg_hba.conf postgresql.conf")
            .output()
            .lines()
            .toList();
    return postgresql.path("pg_hba").valueStream().allMatch(line -> lines.contains(line.asString()))
        && postgresql.path("parameters").properties().stream()
            .allMatch(each ->
                lines.stream()
                    .anyMatch(line ->
                        each.getValue().isBoolean()
                            ? line.startsWith(each.getKey() + " = ")
                            : line.equalsIgnoreCase(
                                "%s = '%s'"
                                    .formatted(
                                        each.getKey(),
                                        each.getValue().asString().replace("'", "''")))));
  }

  /** Agents do not publish a tag that is false. */
  private static boolean hasTags(FaultContext context, String memberKey, JsonNode tags) {
    return tags.isEmpty()
        || context
            .store()
            .get(memberKey, LIMIT)
            .flatMap(StoreProbes.Entry::value)
            .map(JSON::readTree)
            .filter(member ->
                tags.properties().stream()
                    .allMatch(tag ->
                        member
                            .path("tags")
                            .path(tag.getKey())
                            .asString("false")
                            .equals(tag.getValue().asString("false"))))
            .isPresent();
  }
}
