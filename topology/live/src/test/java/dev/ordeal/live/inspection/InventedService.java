package dev.ordeal.live.inspection;

import dev.ordeal.live.network.Endpoint;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A service whose contents a test describes. Processes get the IDs 1, 2, 3 and so on. */
public final class InventedService implements RunningService {
  private final String name;
  private final List<RunningProcess> processes = new ArrayList<>();
  private final List<Listener> listeners = new ArrayList<>();
  private final Map<Integer, Map<String, String>> environments = new HashMap<>();
  private final Map<String, String> variables = new TreeMap<>();
  private final Map<String, String> files = new TreeMap<>();
  private final Map<String, String> hosts = new TreeMap<>();

  public InventedService(String name) {
    this.name = name;
  }

  /** Adds a child of the latest process, with variables as {@code NAME=value}. */
  public InventedService runs(String command, String... environment) {
    return runsUnder(processes.size(), command, environment);
  }

  public InventedService runsUnder(int parent, String command, String... environment) {
    int pid = processes.size() + 1;
    processes.add(
        new RunningProcess(pid, parent, 999, new CommandLine(List.of(command.split(" ")))));
    environments.put(pid, ProcessSnapshot.variables(List.of(environment)));
    return this;
  }

  /** Adds a socket of the latest process. */
  public InventedService listens(String address, int port) {
    listeners.add(new Listener(new Endpoint(address, port), processes.getLast()));
    return this;
  }

  public InventedService listens(int port) {
    return listens(Listener.ANY, port);
  }

  /** Adds variables of the container, as {@code NAME=value}. */
  public InventedService given(String... entries) {
    variables.putAll(ProcessSnapshot.variables(List.of(entries)));
    return this;
  }

  public InventedService has(String path, String text) {
    files.put(path, text);
    return this;
  }

  public InventedService resolves(String host, String address) {
    hosts.put(host, address);
    return this;
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public List<String> addresses() {
    return List.of();
  }

  @Override
  public List<RunningProcess> processes() {
    return processes;
  }

  @Override
  public List<Listener> listeners() {
    return listeners;
  }

  @Override
  public List<Connection> connections() {
    return List.of();
  }

  @Override
  public Map<String, String> variables() {
    return variables;
  }

  @Override
  public Map<String, String> environment(RunningProcess process) {
    return environments.getOrDefault(process.pid(), Map.of());
  }

  @Override
  public Optional<byte[]> bytes(RunningProcess process, String path) {
    return Optional.ofNullable(files.get(path.replaceAll("/+", "/")))
        .map(text -> text.getBytes(StandardCharsets.UTF_8));
  }

  @Override
  public Optional<List<String>> folder(RunningProcess process, String path) {
    List<String> names =
        files.keySet().stream()
            .filter(file -> !path.isEmpty() && file.startsWith(path + "/"))
            .map(file -> file.substring(path.length() + 1))
            .toList();
    return names.isEmpty() ? Optional.empty() : Optional.of(names);
  }

  @Override
  public List<String> resolve(String host) {
    return List.of(hosts.getOrDefault(host, host));
  }
}
