package dev.ordeal.agent.policy.takeover;

import dev.ordeal.agent.policy.model.SyncState;
import dev.ordeal.world.Moment;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * When a primary has last heard from each of its standbys.
 *
 * @param last by name in lower case
 */
public record StandbyContacts(Map<String, Contact> last, Moment since) {
  /**
   * The last change.
   *
   * @param activity any text that changes with each message of the standby
   */
  public record Contact(String activity, Moment changed) {}

  /** Nothing is known of the time before {@code now}, so all count as heard then. */
  public static StandbyContacts startingAt(Moment now) {
    return new StandbyContacts(Map.of(), now);
  }

  public StandbyContacts after(Map<String, String> activity, Moment now) {
    Map<String, Contact> next = new TreeMap<>(last);
    activity.forEach((name, text) ->
        next.merge(
            name, new Contact(text, now), (old, fresh) -> old.activity.equals(text) ? old : fresh));
    return new StandbyContacts(next, since);
  }

  /** The last time at which so many voters were in contact that the others could win no ballot. */
  public Moment withEnough(SyncState sync) {
    return sync.standbys().stream()
        .map(name ->
            Optional.ofNullable(last.get(name.toLowerCase(Locale.ROOT)))
                .map(Contact::changed)
                .orElse(since))
        .sorted()
        .skip(sync.quorum())
        .findFirst()
        .orElse(since);
  }
}
