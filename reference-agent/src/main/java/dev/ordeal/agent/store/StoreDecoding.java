package dev.ordeal.agent.store;

import dev.ordeal.agent.cycle.Timestamps;
import dev.ordeal.agent.json.Coercion;
import dev.ordeal.agent.json.Json;
import dev.ordeal.agent.policy.model.Ballot;
import dev.ordeal.agent.policy.model.ClusterStatus;
import dev.ordeal.agent.policy.model.Epoch;
import dev.ordeal.agent.policy.model.HistoryLine;
import dev.ordeal.agent.policy.model.LeaderKey;
import dev.ordeal.agent.policy.model.LeaseId;
import dev.ordeal.agent.policy.model.ManualFailover;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.MemberRole;
import dev.ordeal.agent.policy.model.RecordedRenewal;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.agent.policy.model.SyncState;
import dev.ordeal.agent.policy.model.Tags;
import dev.ordeal.agent.policy.model.TimelineClaim;
import dev.ordeal.agent.policy.model.UnfencedLeader;
import dev.ordeal.agent.store.KeyValueStore.Entry;
import dev.ordeal.names.Lsn;
import dev.ordeal.world.Moment;
import java.time.Duration;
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
 * Decodes the values in the store. As in Patroni, invalid values count as absent, except that of
 * {@code sync} and those of {@link UnreadableKeys}. Pure.
 */
final class StoreDecoding {
  private static final Pattern TIMELINE = Pattern.compile("[0-9]{1,9}");

  private StoreDecoding() {}

  /**
   * Decodes the cluster state.
   *
   * @param entries by key, without the cluster's prefix
   */
  static StoreView view(
      Map<String, Entry> entries,
      Optional<RecordedRenewal> renewal,
      Optional<Moment> statusSeen,
      Optional<Ballot> ballot,
      DecodedValueCache values) {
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
            .map(entry -> new LeaderKey(entry.value(), entry.lease(), entry.revision())),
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
        value(entries, "failsafe").flatMap(Json::object).map(StoreDecoding::texts).orElse(Map.of()),
        renewal,
        statusSeen,
        UnreadableKeys.in(entries, values),
        bootstrapping(entries),
        ballot,
        revision(entries, "acquired"),
        new Epoch(
            value(entries, ClusterKeys.EPOCH).flatMap(StoreDecoding::timeline).orElse(0),
            revision(entries, ClusterKeys.EPOCH)),
        Optional.ofNullable(entries.get(ClusterKeys.UNFENCED)).map(StoreDecoding::unfenced));
  }

  /** With an invalid value it is unknown which node may still write. */
  private static UnfencedLeader unfenced(Entry entry) {
    Map<String, Object> value = Json.object(entry.value()).orElse(Map.of());
    return new UnfencedLeader(
        text(value, "leader").orElse("an unknown node"),
        new LeaseId(text(value, "lease").orElse("")),
        entry.revision());
  }

  /**
   * The agent writes {@code initializer} together with {@code initialize}. One of another revision
   * is left over: Patroni does not know that key.
   */
  private static Optional<String> bootstrapping(Map<String, Entry> entries) {
    boolean isClaimed =
        value(entries, "initialize").filter(String::isEmpty).isPresent()
            && revision(entries, "initialize") == revision(entries, "initializer");
    return value(entries, "initializer").filter(_ -> isClaimed);
  }

  /**
   * @param seen when this revision of the key was first seen
   */
  static RecordedRenewal renewal(Entry entry, Moment seen) {
    Map<String, Object> value = Json.object(entry.value()).orElse(Map.of());
    Optional<Duration> timeToLive =
        number(value, "ttl_ms")
            .filter(millis -> millis > 0 && millis <= Integer.MAX_VALUE)
            .map(Duration::ofMillis);
    return new RecordedRenewal(
        timeToLive.flatMap(_ -> text(value, "lease")).map(LeaseId::new).orElse(LeaseId.NONE),
        entry.revision(),
        seen.plus(timeToLive.orElse(Duration.ZERO)));
  }

  /** 0 for a key that is absent. */
  private static long revision(Map<String, Entry> entries, String key) {
    return Optional.ofNullable(entries.get(key)).map(Entry::revision).orElse(0L);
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
        LeaseId.NONE);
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
                entry.revision()));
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
            entry.revision()));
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

  /** Whether {@code text} is a history without an invalid line. */
  static boolean isWholeHistory(String text) {
    return history(text)
        .filter(lines -> Json.value(text) instanceof List<?> all && all.size() == lines.size())
        .isPresent();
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
    return new TimelineClaim(timeline(entry.value()).orElse(0), entry.revision());
  }

  static Optional<Integer> timeline(String text) {
    return Optional.of(text).filter(TIMELINE.asMatchPredicate()).map(Integer::valueOf);
  }

  private static Optional<String> element(List<?> line, int index) {
    return index < line.size()
        ? Optional.of(Coercion.text(line.get(index))).filter(value -> !value.isEmpty())
        : Optional.empty();
  }

  private static ClusterStatus status(Map<String, Entry> entries, DecodedValueCache values) {
    return value(entries, "status")
        .flatMap(text -> values.of("status", text, StoreDecoding::status))
        .or(() -> value(entries, "optime/leader").flatMap(StoreDecoding::onlyPosition))
        .orElse(ClusterStatus.UNKNOWN);
  }

  /** Empty if the value is invalid. */
  static Optional<ClusterStatus> status(String text) {
    return Json.object(text)
        .filter(status -> status.get("optime") == null || number(status, "optime").isPresent())
        .map(StoreDecoding::status)
        .or(() -> onlyPosition(text));
  }

  /** The old format. */
  private static Optional<ClusterStatus> onlyPosition(String text) {
    return Optional.of(text)
        .filter(digits -> digits.matches("[0-9]{1,18}"))
        .map(digits -> ClusterStatus.at(new Lsn(Long.parseLong(digits))));
  }

  static boolean isEmptied(String value) {
    return value.isBlank() || value.strip().equals("null");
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
    boolean readable =
        value
            .filter(each -> each.get("quorum") == null || number(each, "quorum").isPresent())
            .isPresent();
    if (!readable && !isEmptied(entry.value())) {
      return SyncState.unreadable(entry.revision());
    }
    return sync(value.orElse(Map.of()), entry.revision());
  }

  private static SyncState sync(Map<String, Object> value, long revision) {
    List<String> standbys =
        text(value, "sync_standby").stream()
            .flatMap(names -> Stream.of(names.split(",", -1)))
            .map(String::strip)
            .filter(name -> !name.isEmpty())
            .toList();
    return new SyncState(
        text(value, "leader"),
        new TreeSet<>(standbys),
        number(value, "quorum").map(Long::intValue).orElse(0),
        revision);
  }

  private static Optional<String> text(Map<String, Object> object, String name) {
    return Optional.ofNullable(object.get(name)).map(Coercion::text);
  }

  static Optional<Long> number(Map<String, Object> object, String name) {
    Object value = object.get(name);
    if (value instanceof Integer || value instanceof Long) {
      return Coercion.whole(value);
    }
    return Optional.of(Coercion.text(value))
        .filter(text -> text.matches("[0-9]{1,18}"))
        .map(Long::valueOf);
  }
}
