package dev.ordeal.analysis;

/** What every run reports, whether or not it is promised. */
public enum SafetyFact {
  TIME_WITHOUT_WRITES("time without writes"),
  LOST_WRITES("lost writes"),
  TWO_PRIMARIES("two primaries");

  private final String title;

  SafetyFact(String title) {
    this.title = title;
  }

  /** Part of stored evidence, so it cannot change. */
  public String title() {
    return title;
  }
}
