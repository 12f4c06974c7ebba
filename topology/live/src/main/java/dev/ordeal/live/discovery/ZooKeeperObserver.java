package dev.ordeal.live.discovery;

import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.live.inspection.RunningProcess;
import dev.ordeal.live.inspection.RunningService;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the configuration of the ZooKeeper of one service. Its sockets would not do: only the
 * leader listens on the port for replication, and the command that prints the settings is off by
 * default.
 */
final class ZooKeeperObserver {
  private static final StoreKind KIND = StoreKind.ZOOKEEPER;

  /** {@code host:port:port[|...][:role][;[address:]port]}. */
  private static final Pattern SERVER =
      Pattern.compile(
          "(?<host>[^:]+):(?<replication>\\d{1,5}):(?<election>\\d{1,5})(?<rest>[^;]*)"
              + "(?:;(?:.*:)?(?<clients>\\d{1,5}))?");

  private Optional<RunningProcess> readFor = Optional.empty();
  private final Map<String, String> settings = new TreeMap<>();
  private String ownKey = "";

  Optional<SeenStore> look(RunningService service, Resolver resolver) {
    Optional<RunningProcess> process = service.process(KIND.product());
    if (!process.equals(readFor)) {
      process.ifPresent(each -> read(service, each));
      readFor = process;
    }
    return process.map(_ -> seen(resolver));
  }

  private void read(RunningService service, RunningProcess process) {
    settings.clear();
    // A single server may be given its port in place of a file.
    String first = process.command().arguments().stream().findFirst().orElse("");
    if (first.matches("\\d+")) {
      settings.put("clientPort", first);
    } else {
      service.file(process, first).ifPresent(this::add);
    }
    setting("dynamicConfigFile").flatMap(path -> service.file(process, path)).ifPresent(this::add);
    ownKey =
        setting("dataDir")
            .flatMap(folder -> service.file(process, folder + "/myid"))
            .map(id -> "server." + id.strip())
            .orElse("");
  }

  /** Java's properties, as far as these files use them. */
  private void add(String text) {
    text.lines()
        .map(line -> line.replace("\\", "").strip().split("\\s*[=:\\s]\\s*", 2))
        .filter(parts -> parts.length == 2)
        .forEach(parts -> settings.put(parts[0], parts[1]));
  }

  private Optional<String> setting(String key) {
    return Optional.ofNullable(settings.get(key));
  }

  private SeenStore seen(Resolver resolver) {
    SortedMap<Integer, Integer> ports = new TreeMap<>();
    List<TargetPort> servers = new ArrayList<>();
    boolean votes = true;
    for (Map.Entry<String, String> entry : settings.entrySet()) {
      Matcher server = SERVER.matcher(entry.getValue());
      if (entry.getKey().startsWith("server.") && server.matches()) {
        int election = Integer.parseInt(server.group("election"));
        servers.addAll(resolver.targets(server.group("host"), election));
        if (entry.getKey().equals(ownKey)) {
          votes = !server.group("rest").endsWith(":observer");
          ports.put(KIND.peerPorts().getFirst(), Integer.valueOf(server.group("replication")));
          ports.put(KIND.peerPorts().getLast(), election);
          Optional.ofNullable(server.group("clients"))
              .ifPresent(port -> ports.put(KIND.clientPort(), Integer.valueOf(port)));
        }
      }
    }
    setting("clientPort")
        .or(() -> setting("secureClientPort"))
        .filter(port -> port.matches("\\d{1,5}"))
        .ifPresent(port -> ports.putIfAbsent(KIND.clientPort(), Integer.valueOf(port)));
    return new SeenStore(KIND, votes, ports, servers);
  }
}
