package dev.ordeal.agent.cycle;

/** The agent's log. Lines that operators alert on keep Patroni's wording. */
public interface AgentMessages {
  void info(String message);

  void warning(String message);

  void error(String message);

  /**
   * Logs a bug in the agent itself and continues: without the agent or one of its tasks the node
   * would be lost permanently.
   *
   * @param what the interrupted work
   */
  void internalError(String what, RuntimeException error);
}
