package dev.ordeal.agent.store;

import dev.ordeal.agent.json.Coercion;
import dev.ordeal.agent.json.Json;
import dev.ordeal.agent.policy.model.Ballot;
import dev.ordeal.agent.store.KeyValueStore.Entry;
import dev.ordeal.agent.store.KeyValueStore.Write;
import dev.ordeal.names.Lsn;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The keys {@code ballot} and {@code votes/<name>}. Each vote has a key of its own, so that voters
 * do not conflict. It is written only while its ballot is unchanged, so a vote belongs to the
 * present ballot exactly if its revision is greater. One that cannot be read does not count. Pure.
 */
final class BallotKeys {
  static final String VOTES = "votes/";

  private BallotKeys() {}

  static String encode(Ballot.Vote vote) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("timeline", vote.timeline());
    fields.put("lsn", vote.position().bytes());
    fields.put("priority", vote.priority());
    return Json.text(fields);
  }

  static Ballot decode(Sightings.Sighting ballot, Map<String, Entry> entries) {
    long revision = ballot.entry().revision();
    SortedMap<String, Ballot.Vote> votes = new TreeMap<>();
    entries.forEach((key, entry) -> {
      if (key.startsWith(VOTES) && entry.revision() > revision) {
        Json.object(entry.value())
            .flatMap(BallotKeys::vote)
            .ifPresent(vote -> votes.put(key.substring(VOTES.length()), vote));
      }
    });
    return new Ballot(votes, revision, ballot.first());
  }

  static List<Write> deletions(Ballot ballot) {
    return Stream.concat(
            Stream.of(Ballot.KEY), ballot.votes().keySet().stream().map(name -> VOTES + name))
        .<Write>map(Write.Delete::new)
        .toList();
  }

  private static Optional<Ballot.Vote> vote(Map<String, Object> fields) {
    return StoreDecoding.timeline(Coercion.text(fields.get("timeline")))
        .flatMap(timeline ->
            StoreDecoding.number(fields, "lsn")
                .map(lsn ->
                    new Ballot.Vote(
                        timeline,
                        new Lsn(lsn),
                        StoreDecoding.number(fields, "priority").orElse(0L))));
  }
}
