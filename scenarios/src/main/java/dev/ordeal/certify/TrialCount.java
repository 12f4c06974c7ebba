package dev.ordeal.certify;

import dev.ordeal.checks.Outcome;

/**
 * The trials of one promise by outcome.
 *
 * @param inconclusive the trials with an inconclusive verdict, and those that could not run
 */
public record TrialCount(int held, int misses, int inconclusive) {
  public static final TrialCount NONE = new TrialCount(0, 0, 0);

  /** The same with one more trial. */
  public TrialCount with(Outcome outcome) {
    return switch (outcome) {
      case PASS -> new TrialCount(held + 1, misses, inconclusive);
      case FAIL -> new TrialCount(held, misses + 1, inconclusive);
      case INCONCLUSIVE -> new TrialCount(held, misses, inconclusive + 1);
    };
  }

  public int total() {
    return held + misses + inconclusive;
  }
}
