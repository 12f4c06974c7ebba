package dev.ordeal.agent.configuration;

import dev.ordeal.agent.configuration.values.HostAndPort;
import java.util.Map;
import java.util.SequencedMap;
import java.util.stream.Collectors;

/** Connection strings and password files, as libpq reads them. Pure. */
public final class ConnectionStrings {
  /** Selects among several hosts, or rejects one that is a standby. */
  public static final String WHICH_SERVER = "target_session_attrs";

  private ConnectionStrings() {}

  /**
   * Ends a connection, or an attempt at one, whose peer is silent for 15 s. A peer that lost its
   * power does not answer, and PostgreSQL's tools and WAL receiver, which have no limit of their
   * own, would wait for hours (libpq, connection control functions).
   */
  public static void endWithPeer(Map<String, String> options) {
    options.put("keepalives_idle", "5");
    options.put("keepalives_interval", "5");
    options.put("keepalives_count", "2");
    options.put("tcp_user_timeout", "15000");
  }

  /**
   * Ends the WAL sender of a standby that has been silent for 12 s, which frees its slot for the
   * next connection. Set for the whole server, it would also end logical replication clients that
   * are busy with a large transaction.
   */
  public static void endSilentSender(Map<String, String> options) {
    options.put("options", "-cwal_sender_timeout=12s");
  }

  /**
   * Keeps a base backup that stalls for longer than {@code wal_sender_timeout} from starting again.
   */
  public static void waitForCopy(Map<String, String> options) {
    options.put("options", "-cwal_sender_timeout=10min");
  }

  /** {@code name=value} pairs in their order; a value that needs quotes gets them. */
  public static String text(SequencedMap<String, String> options) {
    return options.entrySet().stream()
        .map(option -> option.getKey() + "=" + quoted(option.getValue()))
        .collect(Collectors.joining(" "));
  }

  /** A line of a password file, for any database of a server. */
  public static String passwordLine(HostAndPort server, String user, String password) {
    return escaped(server.host())
        + ":"
        + server.port()
        + ":*:"
        + escaped(user)
        + ":"
        + escaped(password);
  }

  private static String quoted(String value) {
    return value.matches("[^\\s'\\\\]+")
        ? value
        : "'" + value.replace("\\", "\\\\").replace("'", "\\'") + "'";
  }

  private static String escaped(String value) {
    return value.replace("\\", "\\\\").replace(":", "\\:");
  }
}
