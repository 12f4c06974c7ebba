package dev.ordeal.evidence;

/** What every run reports, whether or not it is promised. Evidence stores these names. */
public enum SafetyFact {
  TIME_WITHOUT_WRITES("time without writes"),
  LOST_WRITES("lost writes"),
  TWO_PRIMARIES("two primaries");

  private final String title;

  SafetyFact(String title) {
    this.title = title;
  }

  public String title() {
    return title;
  }
}
