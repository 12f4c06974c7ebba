package dev.ordeal.agent.policy.model;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A {@link ClusterRecord} as the values of a JSON object, on disk and in {@code GET /patroni}.
 * Pure.
 */
public final class RecordFormat {
  /** The field of {@code GET /patroni} and of a member key. */
  public static final String FIELD = "cluster_record";

  private RecordFormat() {}

  public static Map<String, Object> written(ClusterRecord record) {
    Map<String, Object> value = new LinkedHashMap<>();
    record.systemIdentifier().ifPresent(id -> value.put("system_identifier", id));
    value.put("epoch", record.epoch());
    value.put("timeline", record.timeline());
    value.put("claims", record.claims());
    value.put("history_seen", record.historySeen());
    record
        .leader()
        .ifPresent(leader -> {
          value.put("leader", leader.name());
          value.put("leader_revision", leader.revision());
        });
    value.put("config_revision", record.configuration());
    record
        .sync()
        .leader()
        .ifPresent(leader -> {
          value.put("sync_leader", leader);
          value.put("sync_standbys", List.copyOf(record.sync().standbys()));
          value.put("sync_quorum", record.sync().quorum());
          value.put("sync_revision", record.sync().revision());
        });
    Map<String, Object> members = new LinkedHashMap<>();
    record
        .members()
        .forEach((name, address) -> {
          Map<String, Object> urls = new LinkedHashMap<>();
          urls.put("api_url", address.apiUrl());
          urls.put("conn_url", address.connectUrl());
          members.put(name, urls);
        });
    value.put("members", members);
    return value;
  }

  /** An empty {@code value} gives {@link ClusterRecord#NONE}. */
  public static ClusterRecord read(Map<?, ?> value) {
    SortedMap<String, ClusterRecord.Address> members = new TreeMap<>();
    if (value.get("members") instanceof Map<?, ?> all) {
      all.forEach((name, written) -> {
        if (written instanceof Map<?, ?> urls) {
          members.put(
              name.toString(),
              new ClusterRecord.Address(
                  text(urls, "api_url").orElse(""), text(urls, "conn_url").orElse("")));
        }
      });
    }
    SortedSet<String> standbys = new TreeSet<>();
    if (value.get("sync_standbys") instanceof List<?> names) {
      names.forEach(name -> standbys.add(String.valueOf(name)));
    }
    return new ClusterRecord(
        text(value, "system_identifier"),
        number(value, "epoch"),
        (int) number(value, "timeline"),
        value.get("claims") instanceof List<?> claims
            ? claims.stream()
                .map(claim -> claim instanceof Number number ? number.intValue() : 0)
                .toList()
            : List.of(),
        Boolean.TRUE.equals(value.get("history_seen")),
        text(value, "leader")
            .map(name -> new ClusterRecord.Leader(name, number(value, "leader_revision"))),
        number(value, "config_revision"),
        new SyncState(
            text(value, "sync_leader"),
            standbys,
            (int) number(value, "sync_quorum"),
            number(value, "sync_revision")),
        members);
  }

  private static Optional<String> text(Map<?, ?> value, String field) {
    return Optional.ofNullable(value.get(field)).map(Object::toString);
  }

  private static long number(Map<?, ?> value, String field) {
    return value.get(field) instanceof Number number ? number.longValue() : 0;
  }
}
