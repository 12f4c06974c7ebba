package dev.ordeal.agent.postgres.storage;

import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.postgres.process.FileFailure;
import java.io.IOException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers the newest timeline to which the local server has written as a primary. A timeline has
 * only one writer: if the leader writes to the same number, these are two different timelines, even
 * if both started at the same position and have equal histories.
 *
 * <p>A note in {@code pg_wal} outlasts the agent. It names the member, since a copy of another
 * server's data directory may include that server's note and control file.
 */
public final class WrittenTimeline {
  private static final Logger LOG = LoggerFactory.getLogger(WrittenTimeline.class);
  private static final int NONE = 0;

  private final WalFolder folder;
  private final String member;
  private volatile int number = NONE;
  private volatile boolean isNoted;

  public WrittenTimeline(WalFolder folder, String member) {
    this.folder = folder;
    this.member = member;
  }

  /**
   * Records the timeline to which {@code seen} writes and returns {@code seen}.
   *
   * @param seen the server's own answer; one kept from before a promotion would have the old
   *     timeline
   */
  public Server in(Server seen) {
    Optional<Integer> writing = seen.wal().timeline().filter(_ -> seen.isPrimary());
    writing.filter(timeline -> timeline != number).ifPresent(this::set);
    try {
      if (!isNoted) {
        number = number == NONE ? noted().orElse(NONE) : number;
        note();
      }
    } catch (IOException e) {
      LOG.debug("could not note the written timeline: {}", e.toString());
    }
    return seen;
  }

  /** Records a promotion of the stopped server that no agent has seen. */
  public void in(ControlData stopped) {
    try {
      if (!stopped.wasReplica() && noted().isPresent()) {
        set(stopped.latestTimeline());
        note();
      }
    } catch (IOException e) {
      LOG.debug("could not note the written timeline: {}", e.toString());
    }
  }

  public boolean is(int timeline) throws IOException {
    return (number == NONE ? noted().orElse(NONE) : number) == timeline;
  }

  /** Clears the timeline when the data directory is replaced or rewound. */
  public void forget() {
    set(NONE);
    try {
      folder.deleteNote();
    } catch (IOException e) {
      throw FileFailure.of("remove the note of the written timeline", e);
    }
  }

  private void set(int timeline) {
    number = timeline;
    isNoted = false;
  }

  private void note() throws IOException {
    if (!noted().equals(Optional.of(number))) {
      folder.writeNote(number + " " + member);
    }
    isNoted = true;
  }

  /** Empty unless this member has run the data directory. */
  private Optional<Integer> noted() throws IOException {
    return folder
        .note()
        .map(text -> text.split(" ", 2))
        .filter(words -> words.length == 2 && words[1].equals(member))
        .map(words -> words[0])
        .filter(digits -> digits.matches("\\d{1,9}"))
        .map(Integer::valueOf);
  }
}
