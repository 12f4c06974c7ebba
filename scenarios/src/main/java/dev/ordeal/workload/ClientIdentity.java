package dev.ordeal.workload;

/**
 * The process that a client represents in the evidence: it has at most one pending operation, and
 * its numbers rise. After an indefinite outcome the client continues under a new identity, since
 * the old operation may still take effect.
 */
final class ClientIdentity {
  private final String name;
  private final int number;
  private long last;
  private boolean wasAcknowledged;

  /**
   * @param kind the prefix of its name: {@code w} for {@code w7}
   * @param number unique among those of its kind, from 1
   */
  ClientIdentity(String kind, int number) {
    this.name = kind + number;
    this.number = number;
  }

  String name() {
    return name;
  }

  int number() {
    return number;
  }

  /** The next number of this writer, from 1; numbers are never reused. */
  long nextNumber() {
    return ++last;
  }

  void acknowledged() {
    wasAcknowledged = true;
  }

  boolean wasAcknowledged() {
    return wasAcknowledged;
  }
}
