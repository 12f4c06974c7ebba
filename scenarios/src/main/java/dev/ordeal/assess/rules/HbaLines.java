package dev.ordeal.assess.rules;

import dev.ordeal.assess.input.UserFile;
import dev.ordeal.yaml.Position;
import inet.ipaddr.IPAddressString;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The {@code pg_hba} of one node. Whatever it cannot evaluate, such as a host name, a group or an
 * included file, counts as admitting a connection.
 *
 * @param place of the list in the node's file
 */
record HbaLines(Position place, List<List<String>> lines) {
  static final String REPLICATION = "replication";

  /** The first two replace the whole file; the last is appended to lines for this host alone. */
  private static final List<String> PATHS =
      List.of("postgresql.pg_hba", "bootstrap.dcs.postgresql.pg_hba", "bootstrap.pg_hba");

  private static final Pattern ADDRESS =
      Pattern.compile("[\\d.]+(/\\d+)?|[\\p{XDigit}:]*:[\\p{XDigit}:.]*(/\\d+)?");

  /** Empty if the file has none. */
  static Optional<HbaLines> of(UserFile node) {
    return PATHS.stream()
        .filter(path -> node.json(path).isArray() && !node.json(path).isEmpty())
        .findFirst()
        .map(path ->
            new HbaLines(
                node.position(path),
                node.json(path)
                    .valueStream()
                    .map(line -> List.of(line.asString("").strip().split("\\s+")))
                    .toList()));
  }

  /**
   * @param database {@link #REPLICATION} for physical replication, which {@code all} does not match
   * @param user empty if unknown
   * @param host another one than the node's own; a name if its address is unknown
   */
  boolean admit(String database, Optional<String> user, String host) {
    return lines.stream()
        .anyMatch(words ->
            words.getFirst().startsWith("include")
                || (words.size() > 4
                    && words.getFirst().startsWith("host")
                    && !words.contains("reject")
                    && matches(words.get(1), database, !database.equals(REPLICATION))
                    && user.map(name -> matches(words.get(2), name, true)).orElse(true)
                    && covers(words, host)));
  }

  private static boolean matches(String list, String name, boolean allCounts) {
    return Stream.of(list.replace("\"", "").split(","))
        .anyMatch(each ->
            each.equals(name)
                || (allCounts && each.equals("all"))
                || !each.matches("[\\w-]+")
                || each.startsWith("same"));
  }

  private static boolean covers(List<String> words, String host) {
    String range = words.get(3);
    if (UnreachableNode.LOOPBACK.test(range)) {
      return false;
    }
    if (!ADDRESS.matcher(range).matches() || !ADDRESS.matcher(host).matches()) {
      return true;
    }
    var network = new IPAddressString(range.contains("/") ? range : range + "/" + words.get(4));
    var address = new IPAddressString(host);
    return !network.isIPAddress()
        || !address.isIPAddress()
        || network.getAddress().toPrefixBlock().contains(address.getAddress());
  }
}
