package dev.ordeal.simulation.raft;

/**
 * How the members of a store elect and replicate. Times are in nanoseconds.
 *
 * @param election how long a member waits for its leader
 * @param spread a member starts an election up to this much later, at random
 * @param leaderLease a leader steps down if no majority has answered in an interval of this length
 * @param votesOnlyWithoutLeader whether a member refuses to vote for another for as long as it
 *     knows a leader, and not only for an election timeout after it has heard from it
 * @param announcesCommits whether a leader reports a commit at once, not with its next message
 * @param slowDisk what a slow disk delays, besides the member's own writes
 */
public record RaftSettings(
    long heartbeat,
    long election,
    long spread,
    long leaderLease,
    boolean preVote,
    boolean votesOnlyWithoutLeader,
    boolean announcesCommits,
    SlowDiskEffect slowDisk) {
  /** What has to wait for a slow fsync. */
  public enum SlowDiskEffect {
    /** A leader commits with the disks of its followers. */
    NOTHING,
    /** A leader writes an entry before it replicates it, but goes on sending heartbeats. */
    NEW_ENTRIES,
    /** All messages of the log, heartbeats included. */
    ALL_MESSAGES
  }
}
