package dev.ordeal.agent.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.model.LeaseId;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.agent.policy.model.SyncState;
import dev.ordeal.agent.policy.model.UnreadableKey;
import dev.ordeal.world.Moment;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StoreDecodingTest {
  private static SyncState sync(String json) {
    var entry = new KeyValueStore.Entry(json.replace('\'', '"'), 9, LeaseId.NONE);
    return StoreDecoding.view(
            Map.of("sync", entry),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            new DecodedValueCache())
        .sync();
  }

  /** Without the key every member may be promoted; with a quorum of 0, every voter. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'leader': 'node1', 'sync_standby': 'node2'",
        "['node1']",
        "{'leader': 'node1', 'sync_standby': 'node2,node3', 'quorum': 'one'}"
      })
  void an_unreadable_sync_key_exists_and_names_no_member(String json) {
    SyncState sync = sync(json);
    assertThat(sync.exists()).isTrue();
    assertThat(sync.names("node1")).isFalse();
    assertThat(sync.standbys()).isEmpty();
    assertThat(sync.revision()).as("so that the leader can overwrite it").isEqualTo(9);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "null", "{}", "{'leader': null, 'sync_standby': null, 'quorum': null}"})
  void an_emptied_sync_key_counts_as_absent(String json) {
    assertThat(sync(json).exists()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"'', 9, node1", "'', 12,", "71, 9,"})
  void a_bootstrap_is_claimed_by_the_initializer_of_the_same_revision(
      String initialize, long revision, String expected) {
    var entries =
        Map.of(
            "initialize", new KeyValueStore.Entry(initialize, revision, LeaseId.NONE),
            "initializer", new KeyValueStore.Entry("node1", 9, LeaseId.NONE));

    StoreView view =
        StoreDecoding.view(
            entries, Optional.empty(), Optional.empty(), Optional.empty(), new DecodedValueCache());

    assertThat(view.bootstrapping()).isEqualTo(Optional.ofNullable(expected));
  }

  private static StoreView view(UnreadableKey key, String json) {
    var entry = new KeyValueStore.Entry(json.replace('\'', '"'), 9, LeaseId.NONE);
    return StoreDecoding.view(
        Map.of(key.key(), entry),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        new DecodedValueCache());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          STATUS   | {'optime': 4711       | true
          STATUS   | {'optime': 'soon'}    | true
          STATUS   | {'optime': 4711}      | false
          STATUS   | 4711                  | false
          STATUS   | {}                    | false
          FAILSAFE | ['node1']             | true
          FAILSAFE | {'node1': 'http://a'} | false
          FAILSAFE | null                  | false
          HISTORY  | [[1, 7, ''], [2       | true
          HISTORY  | [[1, 7, ''], [2]]     | true
          HISTORY  | [[1, 7, '']]          | false
          HISTORY  | []                    | false
          TIMELINE | two                   | true
          TIMELINE | 2                     | false
          """)
  void an_invalid_value_is_told_from_an_absent_one(
      UnreadableKey key, String json, boolean invalid) {
    assertThat(view(key, json).unreadable()).isEqualTo(invalid ? Set.of(key) : Set.of());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "{'lease': 'a'}", "{'lease': 'a', 'ttl_ms': -1}", "{'ttl_ms': 2000}"})
  void an_invalid_renewal_names_no_lease(String json) {
    var entry = new KeyValueStore.Entry(json.replace('\'', '"'), 9, LeaseId.NONE);
    assertThat(StoreDecoding.renewal(entry, new Moment(0)).lease()).isEqualTo(LeaseId.NONE);
  }
}
