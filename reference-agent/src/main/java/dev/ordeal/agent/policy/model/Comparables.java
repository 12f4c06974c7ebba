package dev.ordeal.agent.policy.model;

/** The smaller or greater of two durations, moments or WAL positions. */
public final class Comparables {
  private Comparables() {}

  public static <T extends Comparable<T>> T min(T one, T other) {
    return one.compareTo(other) < 0 ? one : other;
  }

  public static <T extends Comparable<T>> T max(T one, T other) {
    return one.compareTo(other) > 0 ? one : other;
  }

  /**
   * Limits {@code value}; if the limits contradict each other, a value above {@code most} gives
   * that.
   */
  public static <T extends Comparable<T>> T clamp(T value, T least, T most) {
    return value.compareTo(most) > 0 ? most : max(value, least);
  }
}
