package dev.ordeal.agent.etcd;

import dev.ordeal.agent.cycle.Timestamps;
import dev.ordeal.agent.etcd.EtcdMemberApi.Entry;
import dev.ordeal.agent.json.Coercion;
import dev.ordeal.agent.json.Json;
import dev.ordeal.agent.policy.model.ClusterStatus;
import dev.ordeal.agent.policy.model.HistoryLine;
import dev.ordeal.agent.policy.model.LeaderKey;
import dev.ordeal.agent.policy.model.ManualFailover;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.MemberRole;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.agent.policy.model.SyncState;
import dev.ordeal.agent.policy.model.Tags;
import dev.ordeal.agent.policy.model.TimelineClaim;
import dev.ordeal.names.Lsn;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;

/**
 * Decodes the values in etcd. As in Patroni, invalid values count as absent, except that of {@code
 * sync}. Pure.
 */
final class StoreDecoding {
  private static final Pattern TIMELINE = Pattern.compile("[0-9]{1,9}");

  private StoreDecoding() {}

  /**
   * Decodes the cluster state.
   *
   * @param entries by key, without the cluster's prefix
   */
  static StoreView view(Map<String, Entry> entries, DecodedValueCache values) {
    SortedMap<String, Member> members = new TreeMap<>();
    entries.forEach((key, entry) -> {
      if (key.startsWith(ClusterKeys.MEMBERS)) {
        String name = key.substring(ClusterKeys.MEMBERS.length());
        values
            .of(key, entry.value(), value -> Json.object(value).map(object -> member(name, object)))
            .ifPresent(member -> members.put(name, member.under(entry.lease())));
      }
    });
    return new StoreView(
        Optional.ofNullable(entries.get("leader"))
            .map(entry -> new LeaderKey(entry.value(), entry.lease(), entry.modRevision())),
        members,
        new StoreView.Configuration(
            value(entries, "config").flatMap(text -> values.of("config", text, Json::object)),
            revision(entries, "config")),
        value(entries, "initialize"),
        Optional.ofNullable(entries.get("failover")).flatMap(StoreDecoding::failover),
        new StoreView.Timelines(
            value(entries, "history")
                .flatMap(text -> values.of("history", text, StoreDecoding::history)),
            Optional.ofNullable(entries.get("timeline"))
                .map(StoreDecoding::claim)
                .orElse(TimelineClaim.NONE)),
        revision(entries, "released"),
        status(entries, values),
        Optional.ofNullable(entries.get("sync")).map(StoreDecoding::sync).orElse(SyncState.ABSENT),
        value(entries, "failsafe")
            .flatMap(Json::object)
            .map(StoreDecoding::texts)
            .orElse(Map.of()));
  }

  /** 0 for a key that is absent. */
  private static long revision(Map<String, Entry> entries, String key) {
    return Optional.ofNullable(entries.get(key)).map(Entry::modRevision).orElse(0L);
  }

  private static Optional<String> value(Map<String, Entry> entries, String key) {
    return Optional.ofNullable(entries.get(key)).map(Entry::value);
  }

  private static Map<String, String> texts(Map<String, Object> object) {
    Map<String, String> texts = new LinkedHashMap<>();
    object.forEach((key, value) -> texts.put(key, Coercion.text(value)));
    return texts;
  }

  private static Member member(String name, Map<String, Object> value) {

    return new Member(
        name,
        text(value, "conn_url").orElse(""),
        text(value, "api_url").orElse(""),
        text(value, "state").orElse(""),
        MemberRole.parse(text(value, "role").orElse("")),
        new Tags(Coercion.map(value.get("tags"))),
        new Member.Replication(
            number(value, "xlog_location").map(Lsn::new),
            number(value, "timeline").map(Long::intValue),
            text(value, "replication_state")),
        value,
        0);
  }

  /** Absent, {@code null}, {@code {}} and invalid JSON all mean that no failover is requested. */
  private static Optional<ManualFailover> failover(Entry entry) {
    Optional<Map<String, Object>> value = Json.object(entry.value());
    if (value.isEmpty()) {
      return oldFailover(entry);
    }
    Optional<String> leader = text(value.get(), "leader");
    Optional<String> candidate = text(value.get(), "member");
    return leader.isEmpty() && candidate.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new ManualFailover(
                leader,
                candidate,
                text(value.get(), "scheduled_at").flatMap(Timestamps::parse),
                entry.modRevision()));
  }

  /** The old format, {@code leader:candidate}. */
  private static Optional<ManualFailover> oldFailover(Entry entry) {
    String value = entry.value();
    int colon = value.indexOf(':');
    if (colon < 0 || value.startsWith("{")) {
      return Optional.empty();
    }
    return Optional.of(
        new ManualFailover(
            Optional.of(value.substring(0, colon)).filter(name -> !name.isEmpty()),
            Optional.of(value.substring(colon + 1)).filter(name -> !name.isEmpty()),
            Optional.empty(),
            entry.modRevision()));
  }

  private static Optional<List<HistoryLine>> history(String text) {
    try {
      return Json.value(text) instanceof List<?> lines
          ? Optional.of(history(lines))
          : Optional.empty();
    } catch (JacksonException | ArithmeticException e) {
      return Optional.empty();
    }
  }

  private static List<HistoryLine> history(List<?> written) {
    List<HistoryLine> lines = new ArrayList<>();
    for (Object each : written) {
      if (each instanceof List<?> line && line.size() >= 3) {
        Coercion.whole(line.get(0))
            .map(Math::toIntExact)
            .ifPresent(timeline ->
                lines.add(
                    new HistoryLine(
                        timeline,
                        new Lsn(Coercion.toLong(line.get(1), 0)),
                        Coercion.text(line.get(2)),
                        element(line, 3),
                        element(line, 4))));
      }
    }
    return lines;
  }

  private static TimelineClaim claim(Entry entry) {
    boolean plain = TIMELINE.matcher(entry.value()).matches();
    int timeline = plain ? Integer.parseInt(entry.value()) : 0;
    return new TimelineClaim(timeline, entry.modRevision());
  }

  private static Optional<String> element(List<?> line, int index) {
    return index < line.size()
        ? Optional.of(Coercion.text(line.get(index))).filter(value -> !value.isEmpty())
        : Optional.empty();
  }

  private static ClusterStatus status(Map<String, Entry> entries, DecodedValueCache values) {
    return value(entries, "status")
        .flatMap(
            text -> values.of("status", text, json -> Json.object(json).map(StoreDecoding::status)))
        .orElseGet(() ->
            value(entries, "optime/leader")
                .filter(text -> text.matches("[0-9]{1,18}"))
                .map(text -> ClusterStatus.at(new Lsn(Long.parseLong(text))))
                .orElse(ClusterStatus.UNKNOWN));
  }

  private static ClusterStatus status(Map<String, Object> status) {
    SortedMap<String, Lsn> slots = new TreeMap<>();
    Coercion.map(status.get("slots"))
        .forEach((name, value) -> slots.put(name, new Lsn(Coercion.toLong(value, 0))));
    TreeSet<String> retained = new TreeSet<>();
    if (status.get("retain_slots") instanceof List<?> names) {
      names.forEach(name -> retained.add(Coercion.text(name)));
    }
    return new ClusterStatus(number(status, "optime").map(Lsn::new), slots, retained);
  }

  private static SyncState sync(Entry entry) {
    Optional<Map<String, Object>> value = Json.object(entry.value());
    boolean emptied = entry.value().isBlank() || entry.value().strip().equals("null");
    boolean readable =
        value
            .filter(each -> each.get("quorum") == null || number(each, "quorum").isPresent())
            .isPresent();
    if (!readable && !emptied) {
      return SyncState.unreadable(entry.modRevision());
    }
    List<String> standbys =
        value.flatMap(each -> text(each, "sync_standby")).stream()
            .flatMap(names -> Stream.of(names.split(",", -1)))
            .map(String::strip)
            .filter(name -> !name.isEmpty())
            .toList();
    return new SyncState(
        value.flatMap(each -> text(each, "leader")),
        new TreeSet<>(standbys),
        value.flatMap(each -> number(each, "quorum")).map(Long::intValue).orElse(0),
        entry.modRevision());
  }

  private static Optional<String> text(Map<String, Object> object, String name) {
    return Optional.ofNullable(object.get(name)).map(Coercion::text);
  }

  private static Optional<Long> number(Map<String, Object> object, String name) {
    Object value = object.get(name);
    if (value instanceof Integer || value instanceof Long) {
      return Coercion.whole(value);
    }
    return Optional.of(Coercion.text(value))
        .filter(text -> text.matches("[0-9]{1,18}"))
        .map(Long::valueOf);
  }
}
