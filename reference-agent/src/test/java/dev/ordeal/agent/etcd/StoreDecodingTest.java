package dev.ordeal.agent.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.model.SyncState;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StoreDecodingTest {
  private static SyncState sync(String json) {
    var entry = new EtcdMemberApi.Entry(json.replace('\'', '"'), 9, 0);
    return StoreDecoding.view(Map.of("sync", entry), new DecodedValueCache()).sync();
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
}
