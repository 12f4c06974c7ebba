package dev.ordeal.live.inspection;

import dev.ordeal.live.inspection.RunningService.Connection;
import dev.ordeal.live.inspection.RunningService.Listener;
import dev.ordeal.live.network.Endpoint;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The processes and sockets of a container, parsed from what {@code inspect.pl} prints. */
public final class ProcessSnapshot {
  private static final String ESTABLISHED = "01";
  private static final String LISTEN = "0A";

  final List<String> addresses = new ArrayList<>();
  final SortedMap<Integer, RunningProcess> processes = new TreeMap<>();
  final Map<Integer, Map<String, String>> environments = new HashMap<>();
  final List<Listener> listeners = new ArrayList<>();
  final List<Connection> connections = new ArrayList<>();

  private final Map<String, RunningProcess> byInode = new HashMap<>();

  /**
   * @param container its full ID, which tells its processes from those of other containers in the
   *     same namespace
   */
  ProcessSnapshot(String output, String container) {
    List<String[]> lines = output.lines().map(line -> line.split(" ", -1)).toList();
    List<String[]> all = lines.stream().filter(cells -> cells[0].equals("process")).toList();
    List<String[]> own = all.stream().filter(cells -> text(cells[4]).contains(container)).toList();
    // Without control groups, as under some rootless engines, no process names its container.
    (own.isEmpty() ? all : own).forEach(this::addProcess);
    for (String[] cells : lines) {
      switch (cells[0]) {
        case "address" -> addresses.add(cells[1]);
        case "socket" -> addSocket(cells);
        default -> {}
      }
    }
    listeners.sort(Comparator.comparingInt(Listener::port));
  }

  /** {@code process PID PARENT UID CGROUP CMDLINE ENVIRON INODE...}, by ascending ID. */
  private void addProcess(String[] cells) {
    var process =
        new RunningProcess(
            Integer.parseInt(cells[1]),
            Integer.parseInt(cells[2]),
            Integer.parseUnsignedInt(cells[3]),
            new CommandLine(List.of(text(cells[5]).split("\0"))));
    processes.put(process.pid(), process);
    environments.put(process.pid(), variables(List.of(text(cells[6]).split("\0"))));
    for (int i = 7; i < cells.length; i++) {
      byInode.putIfAbsent(cells[i], process);
    }
  }

  /** The variables among {@code NAME=value} entries. */
  public static SortedMap<String, String> variables(List<String> entries) {
    SortedMap<String, String> variables = new TreeMap<>();
    for (String entry : entries) {
      int equals = entry.indexOf('=');
      if (equals > 0) {
        variables.putIfAbsent(entry.substring(0, equals), entry.substring(equals + 1));
      }
    }
    return variables;
  }

  /** {@code socket LOCAL REMOTE STATE INODE}. */
  private void addSocket(String[] cells) {
    RunningProcess process = byInode.get(cells[4]);
    if (process == null) {
      return;
    }
    if (cells[3].equals(LISTEN)) {
      var listener = new Listener(endpoint(cells[1]), process);
      if (listeners.stream().noneMatch(each -> each.local().equals(listener.local()))) {
        listeners.add(listener);
      }
    } else if (cells[3].equals(ESTABLISHED)) {
      connections.add(new Connection(endpoint(cells[1]), endpoint(cells[2]), process));
    }
  }

  /** The kernel prints an address as little-endian words of four bytes. */
  private static Endpoint endpoint(String hex) {
    String[] parts = hex.split(":", -1);
    ByteBuffer printed = ByteBuffer.wrap(HexFormat.of().parseHex(parts[0]));
    ByteBuffer bytes = ByteBuffer.allocate(printed.capacity()).order(ByteOrder.LITTLE_ENDIAN);
    while (printed.hasRemaining()) {
      bytes.putInt(printed.getInt());
    }
    return new Endpoint(address(bytes.array()), Integer.parseInt(parts[1], 16));
  }

  private static String address(byte[] bytes) {
    try {
      InetAddress address = InetAddress.getByAddress(bytes);
      if (address.isAnyLocalAddress()) {
        return Listener.ANY;
      }
      String text = address.getHostAddress();
      return address.isLoopbackAddress() && text.contains(":") ? "127.0.0.1" : text;
    } catch (UnknownHostException e) {
      throw new IllegalArgumentException("invalid length of an address: " + bytes.length, e);
    }
  }

  static String text(String hex) {
    return new String(HexFormat.of().parseHex(hex), StandardCharsets.UTF_8);
  }
}
