package dev.ordeal.agent.policy.model;

/**
 * A sample of the work that a job waits for. Two different samples show progress.
 *
 * @param script whether the job waits for a user's script, whose progress cannot be measured
 * @param work a number that changes while the server replays WAL, writes a checkpoint or stops
 */
public record Progress(boolean script, long work) {
  public static final Progress SCRIPT = new Progress(true, 0);
}
