package dev.ordeal.agent.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.model.Ballot;
import dev.ordeal.agent.policy.model.LeaseId;
import dev.ordeal.agent.store.KeyValueStore.Entry;
import dev.ordeal.names.Lsn;
import dev.ordeal.world.Moment;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class BallotKeysTest {
  private static final Ballot.Vote VOTE = new Ballot.Vote(3, new Lsn(1L << 40), 2);

  private static Entry entry(String value, long revision) {
    return new Entry(value, revision, LeaseId.NONE);
  }

  @Test
  void the_released_format_of_a_vote_is_read() {
    var ballot = new Sightings.Sighting(entry("node1", 5), new Moment(0));
    Entry vote = entry("{\"timeline\":3,\"lsn\":1099511627776,\"priority\":2}", 6);

    assertThat(BallotKeys.decode(ballot, Map.of("votes/node2", vote)).votes())
        .isEqualTo(Map.of("node2", VOTE));
  }

  @Test
  void only_valid_votes_written_after_the_ballot_count() {
    Map<String, Entry> entries = new TreeMap<>();
    entries.put("votes/earlier", entry(BallotKeys.encode(VOTE), 4));
    entries.put("votes/later", entry(BallotKeys.encode(VOTE), 6));
    entries.put("votes/invalid", entry("{\"timeline\": 3, \"lsn\": \"far\"}", 7));

    var ballot = new Sightings.Sighting(entry("node1", 5), new Moment(0));

    entries.put("ballot", ballot.entry());
    assertThat(BallotKeys.decode(ballot, entries).votes()).isEqualTo(Map.of("later", VOTE));
  }
}
