package dev.ordeal.agent.policy.model;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The tags of a member.
 *
 * @param written in the order and with the types of the file: strings, numbers, booleans
 */
public record Tags(Map<String, Object> written) {
  public static final Tags NONE = new Tags(Map.of());

  public Tags {
    written = Collections.unmodifiableMap(new LinkedHashMap<>(written));
  }

  /**
   * Whether the member may never be promoted: by the tag itself, otherwise by a priority of 0 or
   * less.
   */
  public boolean noFailover() {
    return truth("nofailover").orElseGet(() -> number("failover_priority").orElse(1L) <= 0);
  }

  /** Among equal candidates the greatest priority wins; 0 is never promoted. */
  public long failoverPriority() {
    return truth("nofailover").orElse(false) ? 0 : number("failover_priority").orElse(1L);
  }

  /** Whether the member may never be a synchronous standby. */
  public boolean noSync() {
    return truth("nosync").orElseGet(() -> number("sync_priority").orElse(1L) <= 0);
  }

  /** Eligible standbys become synchronous in descending order of priority. */
  public long syncPriority() {
    return truth("nosync").orElse(false) ? 0 : number("sync_priority").orElse(1L);
  }

  /** Whether the member serves no reads of clients. */
  public boolean noLoadBalance() {
    return truth("noloadbalance").orElse(false);
  }

  /** Whether new replicas are preferably copied from this member. */
  public boolean cloneFrom() {
    return truth("clonefrom").orElse(false);
  }

  /** Whether the member restores from the archive alone, without streaming. */
  public boolean noStream() {
    return truth("nostream").orElse(false);
  }

  /** The member that this one should stream from instead of the leader. */
  public Optional<String> replicateFrom() {
    return Optional.ofNullable(written.get("replicatefrom"))
        .map(String::valueOf)
        .filter(name -> !name.isEmpty());
  }

  /** Any text that is no boolean counts as true, as in Patroni. */
  private Optional<Boolean> truth(String name) {
    return Optional.ofNullable(written.get(name))
        .map(value -> truth(value).orElse(!String.valueOf(value).isBlank()));
  }

  private static Optional<Boolean> truth(Object value) {
    return switch (String.valueOf(value).strip().toLowerCase(java.util.Locale.ROOT)) {
      case "true", "on", "yes", "1" -> Optional.of(true);
      case "false", "off", "no", "0" -> Optional.of(false);
      default -> Optional.empty();
    };
  }

  private Optional<Long> number(String name) {
    Object value = written.get(name);
    if (value instanceof Number number) {
      return Optional.of(number.longValue());
    }
    if (value instanceof String text && text.strip().matches("-?[0-9]{1,18}")) {
      return Optional.of(Long.valueOf(text.strip()));
    }
    return Optional.empty();
  }
}
