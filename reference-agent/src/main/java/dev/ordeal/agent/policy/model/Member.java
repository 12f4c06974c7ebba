package dev.ordeal.agent.policy.model;

import dev.ordeal.names.Lsn;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A member's published state, key {@code members/<name>}.
 *
 * @param connectUrl {@code conn_url}: {@code postgres://host:port/postgres}, without credentials
 * @param apiUrl {@code api_url}: address of its REST API
 * @param state as Patroni names it, {@code running} for instance
 * @param role {@code written} keeps the text of an unknown one
 * @param written the whole value as stored, for fields that no rule reads
 * @param lease id of the lease that holds the member key; may be {@link LeaseId#NONE}
 */
public record Member(
    String name,
    String connectUrl,
    String apiUrl,
    String state,
    MemberRole role,
    Tags tags,
    Replication replication,
    Map<String, Object> written,
    LeaseId lease) {

  /** A field of the value while that setting is on. */
  public static final String FAST_FAILOVER = "fast_failover";

  /** A field of the value while the data directory is empty. */
  public static final String WITHOUT_DATA = "without_data";

  /** A field of the value while its timeline is a duplicate; see {@link AgentMemory.OwnServer}. */
  public static final String DUPLICATE_TIMELINE = "duplicate_timeline";

  private static final int POSTGRES_PORT = 5432;

  /** A field of the value; see {@link StandbyName}. */
  public static final String MARKS_NAME = "marks_name";

  /**
   * Its replication progress.
   *
   * @param position last known WAL position: flushed on a primary; the greater of received and
   *     replayed on a replica
   * @param state {@code streaming}, {@code in archive recovery}; absent on a primary
   */
  public record Replication(
      Optional<Lsn> position, Optional<Integer> timeline, Optional<String> state) {
    static final Replication UNKNOWN =
        new Replication(Optional.empty(), Optional.empty(), Optional.empty());
  }

  public Member {
    written = Collections.unmodifiableMap(new LinkedHashMap<>(written));
  }

  /** This member with its key under the lease {@code other}. */
  public Member under(LeaseId other) {
    return lease.equals(other)
        ? this
        : new Member(name, connectUrl, apiUrl, state, role, tags, replication, written, other);
  }

  /** A member of which only the name is known: a leader without a member key. */
  public static Member unknown(String name) {
    return new Member(
        name,
        "",
        "",
        "",
        MemberRole.UNKNOWN,
        Tags.NONE,
        Replication.UNKNOWN,
        Map.of(),
        LeaseId.NONE);
  }

  public boolean isRunning() {
    return state.equals("running");
  }

  /** Whether a reference agent wrote it; Patroni writes no {@code agent} field. */
  public boolean isReferenceAgent() {
    return written.containsKey("agent");
  }

  /** Whether its agent takes part in ballots. */
  public boolean hasFastFailover() {
    return written.containsKey(FAST_FAILOVER);
  }

  /** Whether its agent knows {@linkplain StandbyName marked names}. */
  public boolean marksName() {
    return written.containsKey(MARKS_NAME);
  }

  public boolean isStreaming() {
    return replication.state().filter("streaming"::equals).isPresent();
  }

  /** Whether the member has published an address for replication. */
  public boolean hasAddress() {
    return server().isPresent();
  }

  /** Its server, without a slot; empty without a valid address. */
  public Optional<Upstream> server() {
    return server(name, connectUrl);
  }

  static Optional<Upstream> server(String name, String connectUrl) {
    return HostPort.of(connectUrl)
        .map(
            at -> new Upstream(name, at.host(), at.port().orElse(POSTGRES_PORT), Optional.empty()));
  }

  /** Its agent's record, which is in the key only while it is ahead of the store. */
  public ClusterRecord record() {
    return written.get(RecordFormat.FIELD) instanceof Map<?, ?> value
        ? RecordFormat.read(value)
        : ClusterRecord.NONE;
  }
}
