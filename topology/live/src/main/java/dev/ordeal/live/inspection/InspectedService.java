package dev.ordeal.live.inspection;

import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** A {@link RunningService} that {@code inspect.pl} reads. */
public final class InspectedService implements RunningService {
  private final String name;
  private final Map<String, String> variables;
  private final Function<List<String>, String> script;
  private final ProcessSnapshot snapshot;
  private final Map<List<String>, List<String>> answers = new ConcurrentHashMap<>();

  /**
   * @param container the full ID of the service's container
   * @param script runs {@code inspect.pl} with arguments, and returns its output
   */
  public InspectedService(
      String name,
      String container,
      Map<String, String> variables,
      Function<List<String>, String> script) {
    this.name = name;
    this.variables = variables;
    this.script = script;
    this.snapshot = new ProcessSnapshot(script.apply(List.of("snapshot")), container);
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public List<String> addresses() {
    return List.copyOf(snapshot.addresses);
  }

  @Override
  public List<RunningProcess> processes() {
    return List.copyOf(snapshot.processes.values());
  }

  @Override
  public List<Listener> listeners() {
    return List.copyOf(snapshot.listeners);
  }

  @Override
  public List<Connection> connections() {
    return List.copyOf(snapshot.connections);
  }

  @Override
  public Map<String, String> variables() {
    return variables;
  }

  @Override
  public Map<String, String> environment(RunningProcess process) {
    return snapshot.environments.getOrDefault(process.pid(), Map.of());
  }

  @Override
  public Optional<byte[]> bytes(RunningProcess process, String path) {
    return read(process, path, "file").map(lines -> HexFormat.of().parseHex(lines.getFirst()));
  }

  @Override
  public Optional<List<String>> folder(RunningProcess process, String path) {
    return read(process, path, "folder")
        .map(lines -> lines.stream().map(ProcessSnapshot::text).sorted().toList());
  }

  /** The lines after the first, if that is {@code kind}. */
  private Optional<List<String>> read(RunningProcess process, String path, String kind) {
    if (path.isEmpty() || path.contains("\0")) {
      return Optional.empty();
    }
    List<String> lines = ask("read", Integer.toString(process.pid()), path);
    return lines.isEmpty() || !lines.getFirst().equals(kind)
        ? Optional.empty()
        : Optional.of(lines.subList(1, lines.size()));
  }

  @Override
  public List<String> resolve(String host) {
    return host.matches("\\d+(\\.\\d+){3}") ? List.of(host) : ask("resolve", host);
  }

  private List<String> ask(String... arguments) {
    return answers.computeIfAbsent(List.of(arguments), key -> script.apply(key).lines().toList());
  }

  @Override
  public String toString() {
    return name;
  }
}
