package dev.ordeal.agent.policy.model;

import java.util.List;
import java.util.Optional;

/**
 * The server that a replica streams from. A replica without upstream waits, or restores from an
 * archive.
 *
 * @param name of the member; used in log messages
 * @param host and port, where its server listens; several hosts, comma-separated, only for a remote
 * @param slot this node's replication slot on that server
 * @param remote whether it is the remote primary of a standby cluster, not a member
 * @param marked whether this node streams under its {@linkplain StandbyName marked name}
 */
public record Upstream(
    String name, String host, int port, Optional<String> slot, boolean remote, boolean marked) {

  /** A member of this cluster. */
  public Upstream(String name, String host, int port, Optional<String> slot) {
    this(name, host, port, slot, false, false);
  }

  /** The {@code application_name} of {@code member} on this server. */
  public String applicationName(String member) {
    return marked ? StandbyName.marked(member) : member;
  }

  /** Whether both have the same address. */
  public boolean sameServerAs(Upstream other) {
    return host.equals(other.host) && port == other.port;
  }

  /** The hosts; of several, one is the primary. */
  public List<String> hosts() {
    return List.of(host.split("\\s*,\\s*", -1));
  }
}
