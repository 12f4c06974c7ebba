package dev.ordeal.simulation.network;

/**
 * Keep-alive probes of the client's kernel, as the agent sets them in {@code primary_conninfo}: one
 * every five seconds. A host that does not know the connection answers with a reset; two unanswered
 * probes end it after one more interval.
 */
final class KeepAlive {
  private static final long INTERVAL_NANOS = 5_000_000_000L;
  private static final int MAX_UNANSWERED = 2;

  private final Network network;
  private final Connection connection;
  private int unanswered;

  KeepAlive(Network network, Connection connection) {
    this.network = network;
    this.connection = connection;
  }

  void begin() {
    network.after(INTERVAL_NANOS, this::probe);
  }

  private void probe() {
    if (!connection.isOpenAtClient()) {
      return;
    }
    boolean answered = connection.answersProbes();
    if (answered && !connection.isOpenAtServer()) {
      connection.answerByReset(true);
    } else if (!answered && unanswered == MAX_UNANSWERED) {
      connection.end(true);
    } else {
      unanswered = answered ? 0 : unanswered + 1;
      begin();
    }
  }
}
