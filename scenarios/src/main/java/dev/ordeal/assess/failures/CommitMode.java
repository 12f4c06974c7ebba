package dev.ordeal.assess.failures;

/**
 * For what a commit waits.
 *
 * @param isSynchronous also in quorum mode
 * @param isStrict whether it waits even if no standby is left
 * @param followsInCycles whether a standby may notice a new primary only in its agent's next cycle
 */
public record CommitMode(
    boolean isSynchronous, boolean isQuorum, boolean isStrict, boolean followsInCycles) {
  public static final CommitMode ASYNCHRONOUS = new CommitMode(false, false, false, false);

  /** Whether the loss of one standby stalls commits, although another could confirm them. */
  public boolean waitsForOneStandby() {
    return isSynchronous && !isQuorum;
  }

  /** Whether the first commit of a new primary can take a further cycle. */
  boolean delaysFirstCommit() {
    return followsInCycles && (isQuorum || isStrict);
  }
}
